import type { Section } from './section.ts'

/** Why a section must not be published; undefined if it may. A missed goal is a result, and is published. */
export function findFlaw({ flaw, text, rows }: Section): string | undefined {
  const broken = [text, ...rows.map((row) => row.join(' | '))].find((line) => /\b(NaN|Infinity|undefined)\b/.test(line))
  return flaw ?? (broken && `a figure is missing in "${broken}"`)
}

/** Replaces the section of a page whose note names this suite, or appends it. The rest of the page stays as it is. */
export function replaceSection(page: string, suite: string, section: string): string {
  const parts = page.split(/\n(?=## )/)
  const at = parts.findIndex((part) => /^Measured with `npm run bench -- --only (\w+)/m.exec(part)?.[1] === suite)
  return (at < 0 ? [...parts, section] : parts.with(at, section)).join('\n')
}
