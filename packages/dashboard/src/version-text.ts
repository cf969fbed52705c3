/** `0.2.0 (3f9c2a71b0de)`. Version 0.1.0 reports no commit. */
export function versionText({ version, commit }: { version: string; commit?: string | undefined }): string {
  return commit === undefined ? version : `${version} (${commit})`
}
