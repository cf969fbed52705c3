/** Fields of problems that earlier servers, and the history on disk, have only in a text. */

/** The service of a `service_unhealthy` that has no field `service`. Up to release 3ca5e60c, `web in continent:EU` had none. */
export function serviceOfSubject(subject: string): string {
  return subject.split(' ')[0]!
}

/** Whether a problem in the audit log is a `site_full`. Up to release 3ca5e60c, entries have no kind, and some say "too full". */
export function isSiteFullEntry({
  problem,
  message,
}: {
  readonly problem?: string | undefined
  readonly message: string
}): boolean {
  return problem === undefined ? /^site \S+ is (?:too full|over capacity)/.test(message) : problem === 'site_full'
}
