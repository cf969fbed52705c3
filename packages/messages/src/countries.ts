/** The name of a country by its ISO 3166-1 code. */
export function nameCountry(code: string): string {
  return /^[A-Z]{2}$/.test(code) ? (names().of(code) ?? code) : 'no country'
}

/** The code of a country by that code or by its English name, in any case. Undefined for other texts. */
export function readCountry(text: string): string | undefined {
  if (/^[a-z]{2}$/i.test(text)) return text.toUpperCase()
  const letters = [...'ABCDEFGHIJKLMNOPQRSTUVWXYZ']
  // Former codes have the name of today's country, as DD has that of Germany.
  return letters
    .flatMap((first) => letters.map((second) => first + second))
    .find(
      (code) =>
        nameCountry(code).toLowerCase() === text.toLowerCase() && new Intl.Locale(`und-${code}`).region === code,
    )
}

let known: Intl.DisplayNames | undefined

/** Loading the names takes time, and most commands need none. */
function names(): Intl.DisplayNames {
  known ??= new Intl.DisplayNames(['en'], { type: 'region' })
  return known
}
