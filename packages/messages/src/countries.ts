/** The name of a country by its ISO 3166-1 code. */
export function nameCountry(code: string): string {
  return /^[A-Z]{2}$/.test(code) ? (names().of(code) ?? code) : 'no country'
}

/** The code of a country by that code or by an English name, in any case. Undefined for other texts. */
export function readCountry(text: string): string | undefined {
  const wanted = fold(text)
  if (OTHER_NAMES.has(wanted)) return OTHER_NAMES.get(wanted)
  if (/^[a-z]{2}$/.test(wanted)) return wanted.toUpperCase()
  const letters = [...'ABCDEFGHIJKLMNOPQRSTUVWXYZ']
  // Former codes have the name of today's country, as DD has that of Germany.
  return letters
    .flatMap((first) => letters.map((second) => first + second))
    .find((code) => fold(nameCountry(code)) === wanted && new Intl.Locale(`und-${code}`).region === code)
}

/** Of these `codes`, the country that the text names, and then those with a word in a name that begins with the text. */
export function findCountries(text: string, codes: readonly string[]): readonly string[] {
  const wanted = fold(text)
  const names = [...codes.map((code) => [fold(nameCountry(code)), code] as const), ...OTHER_NAMES]
  const exact = names.filter(([name, code]) => name === wanted || code.toLowerCase() === wanted)
  const begun = names.filter(([name]) => ` ${name}`.includes(` ${wanted}`))
  return [...new Set([...exact, ...begun].map(([, code]) => code))]
}

/** Common names that `Intl.DisplayNames` does not give. */
const OTHER_NAMES: ReadonlyMap<string, string> = new Map([
  ['uk', 'GB'],
  ['great britain', 'GB'],
  ['usa', 'US'],
  ['united states of america', 'US'],
  ['uae', 'AE'],
  ['turkey', 'TR'],
  ['czech republic', 'CZ'],
  ['holland', 'NL'],
  ['ivory coast', 'CI'],
])

/** A name as people type it: in lower case, and without accents. */
function fold(name: string): string {
  return name.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase()
}

let known: Intl.DisplayNames | undefined

/** Loading the names takes time, and most commands need none. */
function names(): Intl.DisplayNames {
  known ??= new Intl.DisplayNames(['en'], { type: 'region' })
  return known
}
