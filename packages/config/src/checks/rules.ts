import { type CheckLeaf, type CheckRule, leavesOf } from '@windrose/health'
import { isSeq } from 'yaml'
import { type Compilation, isKnownEntry, isLeftOut, reportError } from '../compilation.ts'
import { suggest } from '../problems/hint.ts'
import type { CheckRuleOptions, CheckRuleSettings } from '../schema/check-rule.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import { nodeAt } from '../yaml/source-document.ts'

/** Compiles the check rule of an endpoint. Unknown checks are left out: `refuseBadChecks` reports them. */
export function compileCheckRules(
  rules: readonly CheckRuleSettings[],
  checkOf: (name: string) => CheckLeaf | undefined,
): CheckRule {
  const compiled = rules.flatMap((rule) => compileRule(rule, checkOf))
  const [only] = compiled
  if (compiled.length === 1 && only?.kind === 'group') return only
  return { kind: 'group', word: 'all', least: countThatCount(compiled), of: compiled }
}

function compileRule(rule: CheckRuleSettings, checkOf: (name: string) => CheckLeaf | undefined): readonly CheckRule[] {
  if (typeof rule === 'string' || rule.check !== undefined) {
    const { check, critical = false, observe = false } = typeof rule === 'string' ? { check: rule } : rule
    const leaf = checkOf(check ?? '')
    return leaf === undefined ? [] : [{ ...leaf, critical, observe }]
  }
  const { word, of } = wayOf(rule)
  const compiled = of.flatMap((each) => compileRule(each, checkOf))
  const least = word === 'all' ? countThatCount(compiled) : word === 'any' ? 1 : (rule.at_least ?? 1)
  return [{ kind: 'group', word, least, of: compiled }]
}

function wayOf({ all, any, of = [] }: CheckRuleOptions): {
  word: 'all' | 'any' | 'at_least'
  of: readonly CheckRuleSettings[]
} {
  if (all !== undefined) return { word: 'all', of: all }
  return any === undefined ? { word: 'at_least', of } : { word: 'any', of: any }
}

function countThatCount(rules: readonly CheckRule[]): number {
  return rules.filter((rule) => leavesOf(rule).some(({ observe }) => !observe)).length
}

/** Refuses unknown checks, and an `at_least` that can never be reached. */
export function refuseBadChecks(
  compilation: Compilation,
  path: DocumentPath,
  rules: readonly CheckRuleSettings[],
): void {
  rules.forEach((rule, i) => {
    // A combination without a list around it.
    const isBare = !isSeq(nodeAt(compilation.document, path))
    refuseBadRule(compilation, isBare ? path : [...path, i], rule)
  })
}

function refuseBadRule(compilation: Compilation, path: DocumentPath, rule: CheckRuleSettings): void {
  if (typeof rule === 'string') refuseUnknown(compilation, path, rule)
  else if (rule.check !== undefined) refuseUnknown(compilation, [...path, 'check'], rule.check)
  else {
    const { word, of } = wayOf(rule)
    const key = word === 'at_least' ? 'of' : word
    of.forEach((each, i) => {
      refuseBadRule(compilation, [...path, key, i], each)
    })
    const counting = of.filter((each) => typeof each === 'string' || each.observe !== true).length
    if (word === 'at_least' && (rule.at_least ?? 1) > counting) {
      const message = `there are only ${counting} that count, so the endpoint could never be up`
      reportError(compilation, [...path, 'at_least'], message)
    }
  }
}

function refuseUnknown(compilation: Compilation, path: DocumentPath, name: string): void {
  if (isKnownEntry(compilation, 'checks', name) || isLeftOut(compilation, 'checks', name)) return
  const hint = suggest(name, () => Object.keys(compilation.settings.checks), 'give it an entry in "checks"')
  reportError(compilation, path, `there is no check "${name}"`, hint)
}
