import fc from 'fast-check'
import { agentOptions, formatAgentFile, optionValues, readAgentFile, withIdentity } from './agent-file.ts'

const word = fc.stringMatching(/^[a-z][a-z\d/:.]{0,10}$/)
const option = fc.record({
  name: fc.constantFrom('store', 'vantage', 'name', 'username', 'sentinel-username', 'server-name'),
  value: word,
  joint: fc.constantFrom('=', ' ', '  '),
  gap: fc.constantFrom(' ', '\t', ' \\\n  ', ' \\\r\n'),
})

test('the options in force are found, however the file is written', async () => {
  await fc.assert(
    fc.property(fc.array(option), fc.constantFrom('"', "'", ''), (given, quote) => {
      const written = given.map(({ name, joint, value, gap }) => `--${name}${joint}${value}${gap}`).join('')
      const text = `OPTIONS="--store a"\nTZ=UTC\nOPTIONS=${quote}${written}${quote}\n#OPTIONS="--store b"\n`
      const { options, variables } = readAgentFile(text)
      const expected = (name) => given.flatMap((option) => (option.name === name ? option.value : []))
      expect(variables).toEqual(['TZ=UTC'])
      for (const { name } of given) expect(optionValues(options, name)).toEqual(expected(name))

      const own = readAgentFile(formatAgentFile(withIdentity(options, 'gru', '/x'))).options
      expect(['vantage', 'username'].map((name) => optionValues(own, name))).toEqual([['gru'], ['windrose-agent-gru']])
      for (const name of ['store', 'sentinel-username', 'server-name'])
        expect(optionValues(own, name)).toEqual(expected(name))
    }),
  )
})

test('the options of a new agent name its stores and its files', () => {
  expect(agentOptions('sin', ['redis://a'], '/x').split(' --').sort()).toEqual([
    '--vantage sin',
    'ca-file /x/ca.crt',
    'keys /x/fleet.yaml',
    'name agent',
    'password-file /x/redis.password',
    'signing-key /x/fleet.key',
    'store redis://a',
    'username windrose-agent-sin',
  ])
})
