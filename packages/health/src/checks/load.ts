/** Where a successful answer reports the load of the target. */
export type LoadField =
  | { readonly in: 'header'; readonly name: string }
  /** A JSON Pointer (RFC 6901) into the body. */
  | { readonly in: 'json'; readonly pointer: string }
  /** Samples in a body in the text format of Prometheus. All samples with these labels are added up. */
  | { readonly in: 'metric'; readonly name: string; readonly labels: Readonly<Record<string, string>> }

/** The load that a target reports, a number of 0 or more in any unit, or why there is none. */
export type LoadFigure =
  /** `isTotal` marks the reading of a counter. The prober turns it into a rate before it reports it. */
  { readonly figure: number; readonly isTotal?: true } | { readonly problem: string }
