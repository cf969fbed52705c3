/**
 * A problem of the history in today's form. Up to release 3ca5e60c, lines have no kind. That of a full site follows from the message,
 * which said "too full" at first. Other lines stay without one.
 */
export function upgradeProblemLine<Line extends { readonly problem?: string; readonly message: string }>(
  line: Line,
): Line {
  const isSiteFull = line.problem === undefined && /^site \S+ is (?:too full|over capacity)/.test(line.message)
  return isSiteFull ? { ...line, problem: 'site_full' } : line
}
