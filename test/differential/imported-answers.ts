import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { formatRdata, Rtype, readName } from '@windrose/dns'
import { createTable } from '@windrose/fleet'
import type { ImportResult } from '@windrose/importers'
import { readAddress, readPrefix } from '@windrose/ip'
import { explain, type Snapshot } from '@windrose/nameserver'
import { buildSnapshot, compileEverything, Geographies } from '@windrose/snapshot'
import { plainHealth, setHealth, Verdict } from '@windrose/steering'
import { realMachine } from '@windrose/system'

/** Complete answers with their shares: addresses and names, sorted and joined. Empty for an empty answer. */
export type Shares = ReadonlyMap<string, number>

export interface Asked {
  readonly name: string
  readonly type: 'A' | 'AAAA' | 'CNAME'
  /** A client subnet. */
  readonly client: string
}

/** The answers of an imported configuration, computed in this process. */
export class ImportedAnswers {
  /** What `windrose check` says. */
  readonly warnings: readonly string[]
  readonly #snapshot: Snapshot

  private constructor(snapshot: Snapshot, warnings: readonly string[]) {
    this.warnings = warnings
    this.#snapshot = snapshot
  }

  /**
   * Compiles the files like a server; `isDown` returns which addresses and names are down. Throws if the configuration is
   * refused.
   */
  static async of({ files }: ImportResult, isDown: (target: string) => boolean): Promise<ImportedAnswers> {
    const folder = mkdtempSync(join(tmpdir(), 'windrose-imported-'))
    try {
      for (const { path, text } of files) {
        mkdirSync(dirname(join(folder, path)), { recursive: true })
        writeFileSync(join(folder, path), text)
      }
      const compiled = await compileEverything(realMachine, { file: join(folder, 'windrose.yaml') }, GEOGRAPHIES)
      if ('refusal' in compiled)
        throw new Error([compiled.refusal, ...compiled.problems.map(({ message }) => message)].join('\n'))
      const table = createTable(compiled.configuration)
      for (const { endpoint, targets } of compiled.configuration.endpoints) {
        const verdict = targets.length > 0 && isDown(targetOf(endpoint.id)) ? Verdict.down : Verdict.up
        setHealth(table.health, endpoint.index, plainHealth(verdict))
      }
      return new ImportedAnswers(
        buildSnapshot(compiled, table),
        compiled.warnings.map(({ message }) => message),
      )
    } finally {
      rmSync(folder, { recursive: true })
    }
  }

  ask({ name, type, client }: Asked): Shares {
    const qname = readName(`${name}.`)
    if ('problem' in qname) throw new Error(qname.problem)
    const question = { qname, qtype: Rtype[type], client: readPrefix(client)!.prefix, resolver: RESOLVER }
    const { response, names } = explain(question, this.#snapshot)!
    const decision = names[0]?.decision
    const shares = new Map<string, number>()
    const add = (targets: readonly string[], share: number): void => {
      const key = [...targets].sort().join(' ')
      if (key !== '') shares.set(key, (shares.get(key) ?? 0) + share)
    }
    if (decision === undefined)
      add(
        response.answers.map(({ rtype, rdata }) => formatRdata(rtype, rdata)),
        1,
      )
    else
      for (const { endpoints, share } of decision.variants)
        add(
          endpoints.map(({ id }) => targetOf(id)),
          share,
        )
    return shares
  }
}

/** Caches the opened databases. */
const GEOGRAPHIES = new Geographies(realMachine)
const RESOLVER = readAddress('198.51.100.53')!

function targetOf(id: string): string {
  return id.slice(id.lastIndexOf('/') + 1)
}
