/** The template with the longest pattern that allows a host name. The name is in lower case and has no final dot. */
export function templateOf<Template extends { readonly suffix: string }>(
  templates: readonly Template[],
  host: string,
): Template | undefined {
  let found: Template | undefined
  for (const template of templates) {
    const { suffix } = template
    if (suffix.length <= (found?.suffix.length ?? 0) || !host.endsWith(suffix)) continue
    if (host.length <= 253 && LABELS.test(host.slice(0, -suffix.length))) found = template
  }
  return found
}

/** Matches the labels of a host. They have no `_` and `*`, so that a host is neither a wildcard nor a name such as `_acme-challenge`. */
const LABELS = /^(?!-)[a-z0-9-]{1,63}(?<!-)(\.(?!-)[a-z0-9-]{1,63}(?<!-))*$/
