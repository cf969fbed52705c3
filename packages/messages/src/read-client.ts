import { readCountry } from './countries.ts'

/** Whether a text has the form of a code for a support ticket. No name in a zone looks like it, because it has no dot. */
export function isClientCode(text: string): boolean {
  return /^(?:[\da-z]{12}|[\da-z]{19})$/i.test(text.replace(/[\s-]/g, ''))
}

/** Expands a client that is only a country: `DE` and `Germany` become `country:DE`. */
export function withCountry(client: string): string {
  const country = /[.:\d]/.test(client) ? undefined : readCountry(client)
  return country === undefined ? client : `country:${country}`
}
