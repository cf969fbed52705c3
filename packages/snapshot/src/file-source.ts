import { chooseHosts, type FileContents, type RevisionFiles } from '@windrose/config'
import { type Source, Value } from '@windrose/system'
import type {
  Compiled,
  CompiledZones,
  CompileRefusal,
  Compiler,
  ConfigurationFiles,
  Geography,
  OwnHashes,
} from './compile/compiled.ts'
import { withServedKeys } from './compile/served-keys.ts'
import type { RunTimeRecords } from './copy/run-time-records.ts'
import type { ZoneSerials } from './copy/zone-serials.ts'

/** The files of one configuration. */
export interface CompileInputs {
  /** The path of `windrose.yaml`. */
  readonly file: string
  /** Files that are not in here are read from the disk. */
  readonly contents: FileContents
  /** Replaces the fleet settings of the file, and a revision in `contents`. */
  readonly revision?: RevisionFiles | undefined
  /** The revision comes from a request, not from a store or the disk. */
  readonly isSent?: boolean
  /** A revision is served in place of these files, so their mistakes refuse nothing. */
  readonly toleratesMistakes?: boolean
  /** Only the files of this team have changed, so only its services are held to guarantees. */
  readonly team?: string | undefined
  /** With `team`: it asks for its earlier files, which are held only to the platform's guarantees. */
  readonly isRollback?: boolean
  /** Ends the compilation with a refusal. */
  readonly signal?: AbortSignal | undefined
  /** Set where a broken guarantee is a problem in the status and no refusal: for new data, and for a start. */
  readonly skipsGuarantees?: boolean
  /** Folders of DNSSEC keys that are in use are not read again. */
  readonly keepsKeys?: boolean
}

/** A configuration that has compiled and passed its test queries. */
export interface PreparedConfiguration {
  readonly compiled: Compiled
  /** Transferred zones that were missing or damaged on the disk. Their served copies were compiled instead. */
  readonly restored: FileContents
}

/** The options of `FileSource`. */
export interface FileSourceOptions {
  readonly compiler: Compiler
  /** The path of `windrose.yaml`. */
  readonly file: string
  /** From the command line: replaces `listen` in the file. */
  readonly listen: readonly string[] | undefined
  /** The serials that the server knows of. The state directory may lack some, if the disk is full. */
  readonly serials?: Source<ZoneSerials | undefined>
}

/**
 * The compiled configuration, zones and client maps. Every change has two steps: `prepare` compiles, may be refused and changes
 * nothing; `serve` switches to the result and cannot fail. Take both steps in one turn of the CompileQueue, because a result builds
 * on the current value.
 *
 * After the start, only this class calls the compiler.
 */
export class FileSource extends Value<Compiled> {
  readonly #options: FileSourceOptions
  readonly #runTime: () => RunTimeRecords
  readonly #listed: () => readonly string[]
  #ownHashes: OwnHashes | undefined

  /** `listed` gives the names that sources have endpoints for. */
  constructor(
    options: FileSourceOptions,
    first: Compiled,
    runTime: () => RunTimeRecords = () => new Map(),
    listed: () => readonly string[] = () => [],
  ) {
    super(first)
    this.#listed = listed
    this.#runTime = runTime
    this.#options = options
  }

  /** What the guarantees of a change are compared with. Undefined if there are none now, which saves a copy for another thread. */
  get inForce(): ConfigurationFiles['inForce'] {
    const { configuration, geography } = this.current
    return configuration.guarantees && { configuration, maps: geography.maps }
  }

  async prepare(inputs: CompileInputs): Promise<PreparedConfiguration | CompileRefusal> {
    const listed = this.#listed()
    const prepared = await this.#prepareWith(inputs, listed)
    if (!('refusal' in prepared) || prepared.problems.length > 0) return prepared
    // No file is at fault, and new hosts must not make a reload fail.
    const { configuration } = this.current
    const served = new Set(configuration.hosts)
    const hasNew = chooseHosts(configuration, listed).some((host) => !served.has(host))
    return hasNew ? this.#prepareWith(inputs, configuration.hosts) : prepared
  }

  /** The hashes of files that may not be served. Undefined if they have changed, and do not compile. */
  async hash(
    inputs: CompileInputs,
    { compilesAlways = false }: { readonly compilesAlways?: boolean } = {},
  ): Promise<OwnHashes | undefined> {
    const found = await this.#options.compiler.hashes(
      this.#request(inputs, []),
      compilesAlways ? undefined : this.#ownHashes,
    )
    this.#ownHashes = 'refusal' in found ? undefined : found
    return this.#ownHashes
  }

  /** Compiles the files as they were last loaded, with the hosts that sources list now. */
  prepareHosts(): Promise<PreparedConfiguration | CompileRefusal> {
    return this.#prepareWith(
      { file: this.#options.file, contents: this.current.contents, skipsGuarantees: true, keepsKeys: true },
      this.#listed(),
    )
  }

  async #prepareWith(inputs: CompileInputs, hosts: readonly string[]): Promise<PreparedConfiguration | CompileRefusal> {
    const { compiler } = this.#options
    const compiled = await compiler.everything(this.#request(inputs, hosts), inputs.signal)
    if ('refusal' in compiled) return compiled
    const restored = this.#findLostCopies(compiled)
    if (restored.size === 0) return { compiled, restored }
    const contents = new Map([...restored, ...inputs.contents])
    const whole = await compiler.everything(this.#request({ ...inputs, contents }, hosts), inputs.signal)
    return 'refusal' in whole ? whole : { compiled: whole, restored }
  }

  serve({ compiled }: PreparedConfiguration): void {
    const { geography } = compiled
    this.set({ ...compiled, geography: { ...geography, maps: this.#keepMaps(geography.maps) } })
  }

  /** Compiles only the zones. Files other than `changed` are used as they were last loaded: an operator may be editing them. */
  prepareZones(changed: FileContents = new Map()): Promise<CompiledZones | CompileRefusal> {
    const { compiler, file } = this.#options
    const { contents, geography, configuration } = this.current
    return compiler.zones(
      this.#request(
        { file, contents: new Map([...contents, ...changed]), skipsGuarantees: true, keepsKeys: true },
        configuration.hosts,
      ),
      geography,
    )
  }

  serveZones({ summaries, ...parts }: CompiledZones): void {
    const { configuration } = this.current
    this.set({ ...this.current, ...parts, configuration: { ...configuration, zones: summaries } })
  }

  /** Compiles only the client maps, from the databases on the disk. */
  prepareGeography(): Promise<Geography | CompileRefusal> {
    return this.#options.compiler.geography(this.current.configuration.geo)
  }

  serveGeography(geography: Geography): void {
    this.set({ ...this.current, geography })
  }

  #request(
    {
      file,
      contents,
      revision,
      isSent,
      toleratesMistakes,
      team,
      isRollback,
      skipsGuarantees,
      keepsKeys,
    }: CompileInputs,
    hosts: readonly string[],
  ): ConfigurationFiles {
    const { kept, geography } = this.current
    const files = {
      file,
      listen: this.#options.listen,
      contents,
      revision,
      isSent,
      toleratesMistakes,
      team,
      hosts,
      holdsGuarantees: skipsGuarantees !== true,
      isRollback,
      inForce: skipsGuarantees ? undefined : this.inForce,
      runTime: this.#runTime(),
      serials: this.#options.serials?.current,
      before: { ...kept, geography },
    }
    return keepsKeys ? withServedKeys(files, this.current) : files
  }

  /** The served copies of the transferred zones that `compiled` lacks. */
  #findLostCopies(compiled: Compiled): FileContents {
    const copies = new Set(compiled.configuration.transfers.map(({ file }) => file))
    return new Map(this.current.contents.entries().filter(([file]) => copies.has(file) && !compiled.contents.has(file)))
  }

  /**
   * Returns the present maps if the new ones are equal. Answering threads would keep the old copy until their next garbage
   * collection, which is rare: after 60 reloads a small server uses 185 MB instead of 275.
   */
  #keepMaps(maps: Geography['maps']): Geography['maps'] {
    const present = this.current.geography.maps
    return maps.length === present.length && maps.every(({ key }, i) => key === present[i]!.key) ? present : maps
  }
}
