/** Which program a process runs. `commit` is optional as long as a fleet may have release b7b9a8c8, which reports none. */
export interface Build {
  readonly version: string
  readonly commit?: string | undefined
}

/** `0.3.0 (3f9c2a71b0de)` */
export function printBuild({ version, commit }: Build): string {
  return commit === undefined ? version : `${version} (${commit})`
}
