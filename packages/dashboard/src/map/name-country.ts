/** The name of a country by its ISO 3166-1 code. */
export function nameCountry(code: string): string {
  return /^[A-Z]{2}$/.test(code) ? (NAMES.of(code) ?? code) : 'no country'
}

const NAMES = new Intl.DisplayNames(['en'], { type: 'region' })
