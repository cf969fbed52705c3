import { serverSchema } from './server.ts'

const problemOf = (xdp: unknown): string | undefined => serverSchema.safeParse({ xdp }).error?.issues[0]?.message

test('server.xdp takes the names that Linux gives to interfaces', () => {
  expect(problemOf(['eth0', 'enp65s0f1np1', 'bond0.100', 'br-lan', 'a'.repeat(15)])).toBeUndefined()
})

test.each(['', '.', '..', '../eth0', 'eth0:1', 'eth 0', 'eth0\n', 'a'.repeat(16)])(
  'server.xdp refuses the name %j',
  (name) => {
    expect(problemOf([name])).toContain('expected the name of a network interface')
  },
)

test('server.xdp refuses more than 16 interfaces', () => {
  expect(problemOf(Array.from({ length: 17 }, (_, i) => `eth${i}`))).toContain('16')
})
