import { formatNumber } from '@windrose/text'
import type { JsonSchema } from '../schema/allowed-keys.ts'

/** The notation of types. A schema chooses one by its title, which may go on with a range: `duration from 1s to 1h`. */
export const TYPE_NOTATION: Readonly<Record<string, string>> = {
  text: 'any text. Put it in quotes if YAML would read it as something else, as with `"220"` or `"*.app"`',
  integer: 'a whole number, such as `3`',
  number: 'a number that may have a fraction, such as `0.5`',
  switch: '`on` or `off`. `true` and `false` work too',
  duration: 'a number with a unit, such as `500ms`, `5s`, `1h30m` or `1d`',
  time: 'a date and time with a time zone, such as `2026-12-24T18:00Z`. A date alone, such as `2026-12-24`, means 00:00 UTC on that day',
  name: 'up to 63 letters, digits, `_`, `-` and `.`, such as `fra`. It begins with a letter or digit',
  service: 'the name of a service, such as `web`. To use only the pool at one site, add the site, as in `web/fra`',
  'domain name': 'a name in the DNS, such as `cdn.example.net`',
  address: 'an IPv4 or IPv6 address, such as `192.0.2.10`',
  'address:port': '`192.0.2.1:53`, or in brackets and quotes for IPv6: `"[2001:db8::1]:53"`',
  'DNS server': 'an address, or an address:port if the port is not 53',
  prefix: 'an IPv4 or IPv6 network, such as `192.0.2.0/24`',
  path: 'a file or folder. A relative path starts at the folder of the configuration file in which you write the path',
  'local file':
    'a file name without a folder, such as `internal-ca.pem`. The file must be in the folder [`health.local_dir`](checks.md#files-of-checks)',
  coordinates: '`[latitude, longitude]` in degrees, such as `[50.11, 8.68]`. South and west are negative',
  statuses: 'HTTP statuses: a range such as `"200-299"`, or a list such as `[200, "300-308"]`',
  policy:
    'one step or a list of steps. A step is `nearest`, `failover`, `latency`, `weighted`, `consistent`, `round_robin`, `all`, or a [mapping with options](#step)',
  list: '`[a, b]`, or one item on each line after `-`',
  mapping:
    'YAML keys with values. The entries that follow on this page describe the allowed keys. In a "mapping from names to X", you choose the keys, and each value has the type X. For example, `fra` under `sites` is such a key',
}

/** The type of a value, in Markdown. Throws if a title is not in the notation. */
export function formatType(node: JsonSchema, root: JsonSchema): string {
  return joinForms(formatForms(node, root))
}

function joinForms(forms: readonly string[]): string {
  const areWords = forms.length > 2 && forms.every((form) => form.startsWith('`'))
  return areWords ? `one of ${forms.join(', ')}` : forms.join(' or ')
}

function formatForms(node: JsonSchema, root: JsonSchema): readonly string[] {
  const { title, $ref, anyOf } = node
  if (title !== undefined && node.properties !== undefined) return [`[${title}](#${title})`]
  if (title !== undefined) {
    if (!Object.hasOwn(TYPE_NOTATION, title.split(' from ')[0]!))
      throw new Error(`unknown type "${title}": add it to TYPES`)
    return [title]
  }
  if ($ref !== undefined) return formatForms(root.$defs![$ref.replace('#/$defs/', '')]!, root)
  if (anyOf !== undefined) return [...new Set(anyOf.flatMap((form) => formatForms(form, root)))]
  const words = node.enum ?? (node.const === undefined ? undefined : [node.const])
  if (words !== undefined) return [...new Set(words.map((word) => `\`${word === false ? 'off' : word}\``))]
  return [formatPlain(node, root)]
}

function formatPlain(node: JsonSchema, root: JsonSchema): string {
  const { type, items, prefixItems = [], additionalProperties: named, maxLength, minItems, maxItems } = node
  const inner = (of: JsonSchema): string => {
    const forms = formatForms(of, root)
    return forms.length === 1 ? forms[0]! : `(${joinForms(forms)})`
  }
  switch (type) {
    case 'string':
      return maxLength === undefined ? 'text' : `text of up to ${maxLength} characters`
    case 'integer':
    case 'number':
      return `${type} ${formatRange(node)}`
    case 'object':
      return typeof named === 'object' ? `mapping from names to ${inner(named)}` : 'mapping'
    case 'array': {
      if (prefixItems.length > 0)
        return `list of one ${prefixItems.map(inner).join(', one ')}, followed by any number of ${inner(items!)} items`
      const most = maxItems === undefined ? '' : ` (at most ${formatNumber(maxItems)} items)`
      return `${minItems ? 'non-empty ' : ''}list of ${inner(items!)}${most}`
    }
    default:
      throw new Error(`the notation has no type for ${JSON.stringify(node)}`)
  }
}

function formatRange({ minimum, exclusiveMinimum, maximum }: JsonSchema): string {
  if (exclusiveMinimum === undefined) return `from ${minimum} to ${maximum}`
  return `above ${exclusiveMinimum}${maximum === undefined ? '' : `, up to ${maximum}`}`
}
