import { setTimeout as sleep } from 'node:timers/promises'
import { loadLibc } from '@windrose/system'
import { spawnProgram } from './start-program.ts'

test('a started program has the environment of this process and its own session, and its end is told once it has ended', async () => {
  const libc = await loadLibc()
  if ('problem' in libc) throw new Error(libc.problem)
  const endOf = async (...command: readonly string[]): Promise<string> => {
    const program = spawnProgram(libc, command)
    for (;;) {
      const end = program.end()
      if (end !== undefined) return end
      await sleep(5)
    }
  }
  process.env['SOME_CODE'] = '7'
  expect(await endOf('sh', '-c', 'exit $SOME_CODE')).toBe('code 7')
  expect(await endOf('sh', '-c', 'kill -9 $$')).toBe('signal 9')
  // The session has the pid of its first process (setsid(2)).
  expect(await endOf('sh', '-c', 'read -r _ _ _ _ _ session _ < /proc/$$/stat; [ "$session" = $$ ]')).toBe('code 0')
  expect(() => spawnProgram(libc, ['no-such-program'])).toThrow('no such file or directory')
})
