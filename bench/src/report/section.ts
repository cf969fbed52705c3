/** One table of the report, with its explanation. */
export interface Section {
  readonly title: string
  readonly text: string
  readonly columns: readonly string[]
  readonly rows: readonly (readonly string[])[]
  /** The goals for the figures. */
  readonly goals: readonly Goal[]
  /** Why the run is broken, and what to do. Its table is then only for the terminal. */
  readonly flaw?: string | undefined
}

/** A figure with the limit that the project has set for it. */
export interface Goal {
  readonly what: string
  readonly value: number
  readonly max: number
  readonly unit: string
}
