import { basename } from 'node:path'
import { isMap, isSeq, parseDocument } from 'yaml'
import { YamlEntries } from './yaml-entries.ts'

/**
 * Gives a file of the configuration today's fleet settings in place of those of release 8ff3baa, which all releases up to 0.7.0
 * accepted. All else stays. Returns the same text if it has no such key, or is not YAML. Never throws.
 */
export function upgradeConfigurationText(text: string): string {
  return EARLIER_WORD.test(text) ? editYaml(text, upgradeFleetSettings) : text
}

/**
 * Like `upgradeConfigurationText`, for a file that a server has stored. It loses its earlier machine settings too, which nothing reads from
 * such a copy.
 */
export function upgradeStoredText(text: string): string {
  if (!EARLIER_WORD.test(text)) return text
  return editYaml(text, (entries) => {
    upgradeFleetSettings(entries)
    // With and without this key, a revision had one hash, so its copies on two servers may differ in it.
    for (const entry of entries.find('services.*.linger'))
      if (/^(0+[a-z]*)+$/.test(entries.textOf(entry.pair.value) ?? '')) entries.remove(entry)
    for (const key of MACHINE_KEYS) for (const entry of entries.find(`health.${key}`)) entries.remove(entry)
  })
}

/** The names, without folders, of the files that a configuration reads as text and not as zone files. */
export function findTextFiles(text: string): readonly string[] {
  const names: string[] = []
  editYaml(text, (entries) => {
    for (const { pair } of TEXT_FILE_KEYS.flatMap((pattern) => entries.find(pattern))) {
      const value = entries.resolve(pair.value)
      for (const element of isSeq(value) ? value.items : [value]) names.push(basename(entries.textOf(element) ?? ''))
    }
  })
  return names
}

function editYaml(text: string, edit: (entries: YamlEntries) => void): string {
  // Zone files and lists of networks end here, before a parser has to read megabytes.
  const isList = /[-[]/.test(/^[ \t]*(?!#|---|%)(\S)/m.exec(text)?.[1] ?? '')
  if (isList || !SECTION.test(text)) return text
  try {
    const document = parseDocument(text, { schema: 'failsafe', uniqueKeys: false })
    if (document.errors.length > 0) return text
    const entries = new YamlEntries(text, document)
    edit(entries)
    return entries.format()
  } catch {
    // The reader of the configuration says what is wrong with it.
    return text
  }
}

function upgradeFleetSettings(entries: YamlEntries): void {
  for (const [pattern, key] of Object.entries(RENAMED_KEYS))
    for (const entry of entries.find(pattern)) entries.rename(entry, key)
  for (const pattern of IGNORED_KEYS) for (const entry of entries.find(pattern)) entries.remove(entry)
  for (const entry of entries.find('services.*.capacity'))
    if (CAPACITY_MODES.test(entries.textOf(entry.pair.value) ?? '')) entries.replace(entry, 'on')
  upgradeRamp(entries)
  upgradeCheckFiles(entries)
}

/** `ramp: on` and `ramp: { step }` become the duration of the four steps. */
function upgradeRamp(entries: YamlEntries): void {
  for (const entry of entries.find('health.ramp')) {
    const { value } = entry.pair
    if (!isMap(entries.resolve(value)) && !/^(on|true|True|TRUE)$/.test(entries.textOf(value) ?? '')) continue
    const step = entries.textOf(entries.find('step', value)[0]?.pair.value) ?? '30s'
    const whole = step.replaceAll(/\d+/g, (count) => `${Number(count) * RAMP_STEPS}`)
    if (/^\d\w*$/.test(whole)) entries.replace(entry, whole)
  }
}

/** Checks had paths, and now name files in `health.local_dir`. */
function upgradeCheckFiles(entries: YamlEntries): void {
  for (const [pattern, key] of Object.entries(FILE_KEYS)) {
    for (const entry of entries.find(pattern)) {
      entries.rename(entry, key)
      const path = entries.textOf(entry.pair.value) ?? ''
      if (path.includes('/')) entries.replace(entry, JSON.stringify(basename(path)))
    }
  }
}

const SECTION = /\b(geo|sites|services|checks|health|zones|include)["']?\s*:/

/** A text without any of these needs no parser. */
const EARLIER_WORD =
  /\b(overrides|linger|target|low|hold_down|quorum|max_eject|damping|ramp|(password|token|ca|cert|key)_file|store|prefix|control_targets|require_signed|trusted_keys)["']?\s*:|\b(spill|balance|shed)/

const RENAMED_KEYS: Readonly<Record<string, string>> = {
  'geo.overrides': 'networks',
  'sites.*.capacity.target': 'max_utilization',
}

const FILE_KEYS: Readonly<Record<string, string>> = {
  'checks.*.auth.password_file': 'password',
  'checks.*.auth.token_file': 'token',
  'checks.*.password_file': 'password',
  'checks.*.tls.ca_file': 'ca',
  'checks.*.tls.cert_file': 'cert',
  'checks.*.tls.key_file': 'key',
}

/** Keys without a counterpart. */
const IGNORED_KEYS: readonly string[] = [
  'sites.*.capacity.low',
  'services.*.policy.**.failover.hold_down',
  'health.hold_down',
  'health.quorum',
  'health.max_eject',
  'health.damping',
]

/** Of `health`. */
const MACHINE_KEYS: readonly string[] = [
  ...['store', 'url', 'sentinels', 'master', 'cluster', 'tls', 'prefix'],
  ...['username', 'password_file', 'sentinel_username', 'sentinel_password_file'],
  ...['control_targets', 'require_signed', 'trusted_keys'],
]

const TEXT_FILE_KEYS: readonly string[] = ['include', 'zones.*.steer_file', 'geo.networks', 'geo.overrides']
const CAPACITY_MODES = /^(spill|balance|shed|shed_uncapped)$/
const RAMP_STEPS = 4
