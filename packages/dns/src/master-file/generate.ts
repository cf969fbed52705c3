import type { Word } from '../rdata/words.ts'
import { rtypeOf } from '../rtype.ts'
import { EntryReader, isDirective, type MasterFileEntry } from './entries.ts'
import { addError, type MasterFileState, type OpenFile } from './master-file-state.ts'
import { readMasterRecord } from './record.ts'

/**
 * Reads $GENERATE, BIND's shorthand for a series: `$GENERATE 1-9/2 host-$ A 192.0.2.$` makes a record for each number. `$` is
 * replaced by the number, and `${offset,width,base}` by a modified one. The base is d, o, x or X; n and N give the digits of a
 * hexadecimal number as labels, last digit first. `\$` and `$$` are a dollar sign. Quotes around the data are removed.
 */
export function readGenerate(reading: MasterFileState, open: OpenFile, entry: MasterFileEntry): void {
  const [directive, range, ...rest] = entry.words as [Word, ...Word[]]
  if (range === undefined || rest.length === 0) {
    addError(reading, open, directive, { message: '$GENERATE needs a range and a record', hint: EXAMPLE })
    return
  }
  const bounds = readRange(range.text)
  if (typeof bounds === 'string') {
    addError(reading, open, range, { message: `invalid range "${range.text}": ${bounds}`, hint: EXAMPLE })
    return
  }
  if (reading.countGenerated !== undefined) {
    reading.countGenerated(bounds.records)
    return
  }
  if (open.isCounted !== true) countFile(reading, open)
  if (reading.generated > GENERATED_MAX) return
  const series = withoutQuotes(rest)
  const before = reading.problems.length
  const { owner, isOwnerLost } = open
  for (let number = bounds.start; number <= bounds.stop; number += bounds.step) {
    const words: Word[] = []
    for (const word of series) {
      const text = fillIn(word.text, number)
      if (text === undefined) {
        const message = `invalid modifier in "${word.text}": expected \${offset,width,base} with base d, o, x, X, n or N`
        addError(reading, open, word, { message })
        return
      }
      words.push({ ...word, text })
    }
    readMasterRecord(reading, open, { words, isIndented: false, fault: undefined })
    // As in BIND, a line without an owner continues the record before $GENERATE.
    open.owner = owner
    open.isOwnerLost = isOwnerLost
    // Otherwise a mistake in the line would be reported again for every number.
    if (reading.problems.slice(before).some(({ severity }) => severity === 'error')) return
    reading.problems.length = Math.min(reading.problems.length, before + 1)
  }
}

/** Counts what all lines of a file would make before the first record is made, and reports the line that passes the limit. */
function countFile(reading: MasterFileState, open: OpenFile): void {
  open.isCounted = true
  const entries = new EntryReader(open.text)
  for (let entry = entries.next(); entry !== undefined && reading.generated <= GENERATED_MAX; entry = entries.next()) {
    const [directive, range] = entry.words
    if (entry.fault !== undefined || !isDirective(entry) || directive!.text.toUpperCase() !== '$GENERATE') continue
    const bounds = readRange(range?.text ?? '')
    if (typeof bounds !== 'string') reading.generated += bounds.records
    if (reading.generated <= GENERATED_MAX) continue
    addError(reading, open, directive!, { message: `$GENERATE makes more than ${GENERATED_MAX} records in this zone` })
  }
}

const EXAMPLE = 'such as $GENERATE 1-9 host-$ A 192.0.2.$'
/**
 * The most records of one $GENERATE: as many as a /16 has addresses. All lines together may make sixteen times that, so a few lines cannot
 * fill the memory.
 */
const RECORDS_MAX = 65_536
const GENERATED_MAX = 16 * RECORDS_MAX

function readRange(text: string): { start: number; stop: number; step: number; records: number } | string {
  const parts = /^([0-9]{1,9})-([0-9]{1,9})(?:\/([0-9]{1,9}))?$/.exec(text)
  if (parts === null) return 'expected START-STOP or START-STOP/STEP'
  const start = Number(parts[1])
  const stop = Number(parts[2])
  const step = Number(parts[3] ?? 1)
  if (start > stop) return 'it ends before it starts'
  if (step === 0) return 'the step is zero'
  if ((stop - start) / step >= RECORDS_MAX) return `it makes more than ${RECORDS_MAX} records`
  return { start, stop, step, records: Math.floor((stop - start) / step) + 1 }
}

/**
 * Splits quoted data into its words. BIND takes quoted data as one word and parses it after the replacement, so people write `MX "10
 * host-$"`.
 */
function withoutQuotes(words: readonly Word[]): readonly Word[] {
  const last = words.at(-1)!
  const type = words.at(-2)
  if (!last.quoted || type === undefined || type.quoted || rtypeOf(type.text) === undefined) return words
  const { line, column } = last
  const inner = new EntryReader(last.text.replace(/\\(["\\])/g, '$1')).next()?.words ?? []
  return [...words.slice(0, -1), ...inner.map((word) => ({ ...word, line, column }))]
}

/** The text with its dollar signs replaced; undefined when a modifier is malformed. */
function fillIn(text: string, number: number): string | undefined {
  let isWrong = false
  const filled = text.replace(
    /\\.|\$\$|\$\{([^}]*)\}(\.?)|\$\{?/g,
    (found, modifier: string | undefined, dot: string) => {
      if (found.startsWith('\\')) return found
      if (found === '$$') return '\\$'
      const formatted = modifier === undefined ? String(number) : formatChanged(number, modifier)
      if (formatted === undefined || found === '${') isWrong = true
      // Digits that are written as labels may end with a dot.
      return `${formatted ?? ''}${formatted?.endsWith('.') === true ? '' : (dot ?? '')}`
    },
  )
  return isWrong ? undefined : filled
}

function formatChanged(number: number, modifier: string): string | undefined {
  const parts = /^([-+]?[0-9]{1,9})(?:,([0-9]{1,2}))?(?:,([doxXnN]))?$/.exec(modifier)
  if (parts === null) return undefined
  const changed = number + Number(parts[1])
  const width = Number(parts[2] ?? 0)
  const base = parts[3] ?? 'd'
  const digits = Math.abs(changed).toString(base === 'd' ? 10 : base === 'o' ? 8 : 16)
  const cased = base === 'X' || base === 'N' ? digits.toUpperCase() : digits
  const sign = changed < 0 ? '-' : ''
  if (base !== 'n' && base !== 'N') return sign + cased.padStart(width - sign.length, '0')
  // The width counts the dots.
  const labels = cased.padStart((width + 1) >> 1, '0')
  const text = [...labels].reverse().join('.')
  return text.length < width ? `${text}.` : text
}
