import { CountryFinder, defaultDatabase } from '@windrose/geo'
import type { Address } from '@windrose/ip'
import type { Compiled } from '@windrose/snapshot'
import type { Disk } from '@windrose/system'

type Geography = Pick<Compiled['geography'], 'databases'>

/**
 * The size limit of a database that is opened for statistics. Steering needs no database in memory, and statistics must not cost the
 * records of a large one.
 */
const DATABASE_OCTETS_MAX: number = 16 * 1024 * 1024

/** Finds the countries of clients: in the databases of the configuration, and in the included one in place of a large one. */
export class Countries {
  readonly #disk: Disk
  readonly #geography: () => Geography
  #opened: { readonly geography: Geography; readonly finders: readonly CountryFinder[] } | undefined

  constructor(disk: Disk, geography: () => Geography) {
    this.#disk = disk
    this.#geography = geography
  }

  /** The ISO 3166-1 code; undefined if no database knows the address. */
  of(address: Address): string | undefined {
    const geography = this.#geography()
    if (this.#opened?.geography !== geography) {
      this.close()
      this.#opened = { geography, finders: filesOf(this.#disk, geography).flatMap(open) }
    }
    try {
      return this.#opened.finders.map((finder) => finder.find(address)).find((code) => code !== undefined)
    } catch {
      // A damaged record must not end the server.
      return undefined
    }
  }

  /** Closes the files. The next `of` opens them again. */
  close(): void {
    for (const finder of this.#opened?.finders ?? []) finder.close()
    this.#opened = undefined
  }
}

function filesOf(disk: Disk, { databases }: Geography): readonly string[] {
  try {
    const named = databases.filter(({ precision }) => precision !== 'asn').map(({ file }) => file)
    const files = named.map((file) => (isSmall(disk, file) ? file : defaultDatabase()))
    return [...new Set(files.length === 0 ? [defaultDatabase()] : files)]
  } catch {
    // Without a database the countries are unknown, which the list shows.
    return []
  }
}

function open(file: string): readonly CountryFinder[] {
  try {
    return [new CountryFinder(file)]
  } catch {
    return []
  }
}

function isSmall(disk: Disk, file: string): boolean {
  try {
    return disk.statSync(file).size <= DATABASE_OCTETS_MAX
  } catch {
    // The file is gone, so the included database takes its place.
    return false
  }
}
