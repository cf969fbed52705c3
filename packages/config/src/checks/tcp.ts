import type { Octets, PassiveBody, PortCheck, TcpCheck } from '@windrose/health'
import { type Compilation, reportAtKey, reportError } from '../compilation.ts'
import type { CheckSettings } from '../schema/check.ts'
import { withoutUndefined } from '../values/without-undefined.ts'
import { refuseBadPattern } from './pattern.ts'

/** What a tcp check sends, and the answer that it expects. */
export function compileTcp(compilation: Compilation, common: PortCheck, check: CheckSettings): TcpCheck {
  const { name } = common
  const send = compileOctets(compilation, name, check, ['send', 'send_hex'])
  const expect = compileOctets(compilation, name, check, ['expect_text', 'expect_hex'])
  const { expect_matches: expectMatches } = check
  refuseBadPattern(compilation, ['checks', name, 'expect_matches'], expectMatches)
  if (expect !== undefined && expectMatches !== undefined) {
    const message = 'expected either "expect_matches", "expect_text" or "expect_hex"'
    reportAtKey(compilation, { severity: 'error', path: ['checks', name, 'expect_matches'], message })
  }
  const passiveWhen = compilePassive(compilation, name, check)
  return withoutUndefined({ type: 'tcp', ...common, send, expect, expectMatches, passiveWhen } as const)
}

/** An answer over TCP has no end, so the text that arrives first decides the role. Each role needs a text of its own. */
function compilePassive(compilation: Compilation, name: string, check: CheckSettings): PassiveBody | undefined {
  if (check.passive_when === undefined) return undefined
  const path = ['checks', name, 'passive_when']
  const { status, body, body_matches: bodyMatches } = check.passive_when
  const { expect_text: active } = check
  refuseBadPattern(compilation, [...path, 'body_matches'], bodyMatches)
  // `refuseWrongKeys` reports a status.
  if ((status ?? body ?? bodyMatches) === undefined)
    reportError(compilation, path, 'expected "body" or "body_matches"', 'for example { body: "role:slave" }')
  else if ((active ?? check.expect_hex ?? check.expect_matches) === undefined) {
    const hint = 'add "expect_text", "expect_hex" or "expect_matches" with the answer of an active endpoint'
    reportError(compilation, path, `"${name}" expects no answer, so it cannot tell the roles apart`, hint)
  } else if (active !== undefined && body !== undefined && (active.includes(body) || body.includes(active))) {
    const message = '"body" and "expect_text" cannot tell the roles apart, because one contains the other'
    const hint = 'use texts that only one role sends, such as "role:slave" and "role:master"'
    reportError(compilation, [...path, 'body'], message, hint)
  }
  return withoutUndefined({ body, bodyMatches })
}

/** Octets are given either as text or as hexadecimal digits. */
function compileOctets(
  compilation: Compilation,
  name: string,
  check: CheckSettings,
  [textKey, hexKey]: readonly ['send', 'send_hex'] | readonly ['expect_text', 'expect_hex'],
): Octets | undefined {
  const text = check[textKey]
  const hex = check[hexKey]
  if (text !== undefined && hex !== undefined) {
    const message = `expected either "${textKey}" or "${hexKey}"`
    reportAtKey(compilation, { severity: 'error', path: ['checks', name, hexKey], message })
  }
  return hex === undefined ? text : { hex }
}
