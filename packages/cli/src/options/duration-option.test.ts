import { run } from '../run.ts'
import { capture } from '../testing/capture.ts'

test.each([
  ['drain fra --reason x', '--for'],
  ['acme present a b', '--for'],
  ['history', '--since'],
  ['geo update', '--every'],
])('%s asks for the missing unit of %s, and refuses what is not a duration', async (verb, option) => {
  const refusalOf = async (text: string): Promise<string> => {
    const [given, captured] = capture()
    expect(await run([...verb.split(' '), option, text, '--api', 'http://127.0.0.1:1'], given)).toBe(2)
    return captured.stderr
  }
  expect(await refusalOf('20')).toContain(`${option} 20: add a unit, such as 20m`)
  expect(await refusalOf('soon')).toContain(`${option} soon: expected a duration such as 30m, 2h or 1d`)
})
