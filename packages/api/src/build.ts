/** Which program a process runs. The entry of another member may have no `commit`. */
export interface Build {
  readonly version: string
  readonly commit?: string | undefined
}

/** Formats a build as `1.2.3 (3f9c2a71b0de)`. */
export function formatBuild({ version, commit }: Build): string {
  return commit === undefined ? version : `${version} (${commit})`
}
