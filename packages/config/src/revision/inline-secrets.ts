import type { Check, HttpCheck, TcpCheck } from '@windrose/health'
import type { Problem } from '@windrose/text'
import { isAlias, isCollection, isMap, isPair, isScalar, isSeq, parseDocument, type Scalar } from 'yaml'
import { aliasTargets } from '../yaml/alias-targets.ts'
import { keyText } from '../yaml/mapping-pairs.ts'
import { readSettingsText } from '../yaml/read-document.ts'
import { positionAt, sourceText } from '../yaml/source-text.ts'

/**
 * Finds secrets in a valid YAML file of fleet settings: errors for what is plainly one, warnings for what may be one. It reads
 * the text and not the settings, because a value that a merge overrides is stored too. No problem quotes a value.
 */
export function findInlineSecrets(file: string, text: string): readonly Problem[] {
  const source = sourceText(file, text)
  const yaml = readSettingsText(file, text).document?.yaml ?? parseDocument(text, { uniqueKeys: false })
  const problems = new Map<Scalar, Problem>()
  const report = (node: Scalar, what: string, severity: Severity, hint = HINT): void => {
    if (severity === undefined || problems.get(node)?.severity === 'error') return
    const message =
      severity === 'error'
        ? `${what}: a revision cannot hold a secret`
        : `${what} may hold a secret, and revisions are not encrypted`
    problems.set(node, { severity, position: positionAt(source, node.range![0]), message, hint })
  }
  visitScalars(yaml.contents, (node) =>
    report(node, 'a URL with a login', LOGIN.test(String(node.value)) ? 'error' : undefined),
  )

  const targets = aliasTargets(yaml, new Map(), new Map())
  const search = (node: unknown, path: readonly string[]): void => {
    if (path.length > 0 && path[0] !== 'checks') return
    if (isAlias(node)) search(targets.get(node), path)
    else if (isSeq(node)) for (const item of node.items) search(item, path)
    else if (isMap(node)) {
      for (const pair of node.items) search(pair.value, isMerge(pair.key) ? path : [...path, keyText(pair)])
    } else if (isScalar(node)) {
      const severity = rate(path.slice(2), node.source ?? String(node.value))
      report(node, path.join('.'), severity, path[2] === 'headers' ? HEADER_HINT : HINT)
    }
  }
  search(yaml.contents, [])
  return [...problems.values()]
}

/** The library's `visit` copies the path at each node, which takes longer than parsing. */
function visitScalars(node: unknown, take: (node: Scalar) => void): void {
  if (isScalar(node)) take(node)
  else if (isPair(node)) for (const part of [node.key, node.value]) visitScalars(part, take)
  else if (isCollection(node)) for (const item of node.items) visitScalars(item, take)
}

/**
 * Whether a probe may carry a secret: from a file, in a text that `findInlineSecrets` would report, or by a program, which can read
 * any. The key of a client certificate never leaves the machine.
 */
export function maySendSecret(check: Check): boolean {
  if (check.type === 'command' || 'auth' in check || 'passwordFile' in check) return true
  const { headers = {}, path, body, send } = check as Partial<Omit<HttpCheck, 'type'> & Omit<TcpCheck, 'type'>>
  const sent = typeof send === 'object' ? rate(['send_hex'], send.hex) : rateText(send ?? '')
  const texts = [path, body].map((text = '') => rateText(text))
  return [sent, ...texts, ...Object.entries(headers).map(([name, value]) => rate(['headers', name], value))].some(
    Boolean,
  )
}

type Severity = Problem['severity'] | undefined

const HINT = 'check without the secret, or use a check of type command whose program reads it from a file'
const HEADER_HINT = 'put secrets into a file in health.local_dir, and name that in "auth" of the check'

function isMerge(key: unknown): boolean {
  return isScalar(key) && key.source === '<<'
}

/** Evaluates what a check sends, by the keys that lead to the value within the check. */
function rate([key, header = '']: readonly string[], value: string): Severity {
  if (key === 'headers') return SECRET_HEADER.test(header) ? 'error' : rateText(`${header}: ${value}`)
  if (key === 'send_hex') return rateText(Buffer.from(value.replace(/[^\da-f]/gi, ''), 'hex').toString('latin1'))
  return ['path', 'body', 'send', 'command'].includes(key!) ? rateText(value) : undefined
}

function rateText(text: string): Severity {
  const assigned = text.replace(ELEMENT, '$& $1=').matchAll(ASSIGNED).map(rateAssigned).toArray()
  if (assigned.includes('error') || CREDENTIALS.test(text)) return 'error'
  const isRandom = (word: string): boolean =>
    word.length >= 20 && /\d/.test(word) && /[a-z]/i.test(word) && !JOINED_WORDS.test(word)
  const isSuspect = assigned.includes('warning') || SUSPECT.test(text) || text.split(/[^\w+-]/).some(isRandom)
  return isSuspect ? 'warning' : undefined
}

function rateAssigned([, slash, name = '', sign, value = '']: RegExpMatchArray): Severity {
  if (!SECRET_NAME.test(name) || /^(?:null|true|false)?$/i.test(value)) return undefined
  // As in /v1/token:health.
  const isMethod = slash === '/' && sign === ':'
  return isMethod || HARMLESS_NAME.test(name) || HARMLESS_VALUE.test(value) ? 'warning' : 'error'
}

const LOGIN = /:\/\/[^\s/@]+@/
const SECRET_HEADER = /authorization|cookie|token|secret|password|api-?key/i
const KEY = '(?:api|auth|access|admin|functions|master|private|secret|subscription)[-_]?key'
const SECRET_NAME = new RegExp(`(?:authorization|token|secret|passw(?:or)?d|${KEY})$`, 'i')
/** Flags, and the positions in a list that APIs call tokens. */
const HARMLESS_NAME = /^(?:has|is|use)[-_A-Z]|(?:[pP]age|[nN]ext|[cC]ontinuation)[-_]?[tT]oken$/
const HARMLESS_VALUE = /^(?:\d{1,3}|yes|no|on|off|[[{].*)$/i
/**
 * `token=x` in a query or an argument, `"password": "x"` in JSON, also escaped, and `X-Auth-Key: x` in a request. It takes only the
 * start of the value, and leaves that to be searched too.
 */
const ASSIGNED = /(\/?)(?<![\w-])([\w-]+)[\s\\"']*([=:])(?:\s*["'])?[ \t\\"']*(?=([^\s\\"'&,}<]{0,6}))/g
/** The start of an XML element that holds text. */
const ELEMENT = /<([\w:-]+)(?:\s[^<>]*)?>\s*(?:<!\[CDATA\[)?(?=[^\s<])/g
/** A name such as `healthcheck-frontend-v2`. */
const JOINED_WORDS = /^[a-z]+\d{0,2}(?:[-_](?:[a-z]+\d{0,2}|\d{1,4}))+$/
const CREDENTIALS = /\bBearer [\w.~+/-]{8}/
/** Names that also have harmless uses, such as `X-Cache-Key`, `?code=200` and `AUTH TLS`. */
const SUSPECT =
  /(?:auth|code|cookie|credentials?|key|pass|pwd|session|sig|signature)["']? ?[=:]|^(?:AUTH|PASS|\w+ LOGIN) |^--?(?:password|secret|token)$/im
