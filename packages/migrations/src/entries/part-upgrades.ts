import { type Fields, isFields } from '../fields.ts'
import { upgradeAlertDrains } from './alert-drains.ts'
import { upgradeChecks, upgradeWants } from './published-checks.ts'
import { upgradeSourceList } from './source-lists.ts'

type Upgrade = (body: unknown) => unknown

/**
 * The upgrades of the parts in the stores, by the name of the part. Format 1 is whatever 0.1.0 to 0.7.0 wrote, and a part without a row
 * still has it. The functions get unchecked JSON: they never throw, and leave it to the reader to drop what is malformed.
 *
 * 0.7.0 ignores the number of the format. It shares a fleet with this release, so format 2 has only forms that it reads too.
 */
export const PART_UPGRADES: Readonly<Record<string, readonly Upgrade[]>> = {
  checks: [upgradeChecks],
  overrides: [upgradeAlertDrains],
  readings: [upgradeReadings],
  ...levels('lists', [(body) => (Array.isArray(body) ? body.map(upgradeSourceList) : body)]),
  ...levels('wants', [upgradeWants]),
}

/** A large map is published in six parts. */
function levels(map: string, upgrades: readonly Upgrade[]): Record<string, readonly Upgrade[]> {
  return Object.fromEntries([...'abcdef'].map((letter) => [`${map}${letter}`, upgrades]))
}

/** A reading of an SRV name had only its first priority, and all endpoints in the field `whole`. */
function upgradeReadings(body: unknown): unknown {
  if (!isFields(body)) return body
  const wholeOf = (reading: Fields): unknown => reading['whole'] ?? reading
  return Object.fromEntries(
    Object.entries(body).map(([key, reading]) => [key, isFields(reading) ? wholeOf(reading) : reading]),
  )
}
