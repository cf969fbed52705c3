/** Finds the newest line of one kind in the history. */
type FindLine = (kind: string) => Promise<object | undefined>

/** The sent notifications of a server without `notices.json`, not checked yet. Up to 0.4.0 they were kept only in the history. */
export async function readLedgerOfHistory(findNewest: FindLine): Promise<unknown> {
  const line = await findNewest('told')
  return line !== undefined && 'told' in line ? line.told : undefined
}
