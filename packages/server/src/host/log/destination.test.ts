import { createLogDestination } from './destination.ts'

/** A descriptor that accepts this many octets, and then fails. */
function openDisk(): { room: number; code: string; text: string; write: Parameters<typeof createLogDestination>[0] } {
  const disk = {
    room: Number.POSITIVE_INFINITY,
    code: 'ENOSPC',
    text: '',
    write: (octets: Uint8Array, offset: number): number => {
      const taken = Math.min(disk.room, octets.length - offset)
      if (taken === 0) throw Object.assign(new Error('full'), { code: disk.code })
      disk.text += Buffer.from(octets.subarray(offset, offset + taken)).toString()
      disk.room -= taken
      return taken
    },
  }
  return disk
}

test('a full disk does not block logging, and the number of lost lines is logged when there is room again', () => {
  const disk = openDisk()
  const destination = createLogDestination(disk.write)
  destination.write('one\n')
  disk.room = 2
  destination.write('two\n')
  destination.write('three\n')
  disk.room = Number.POSITIVE_INFINITY
  destination.write('four\n')
  const [first, cut, loss, four] = disk.text.split('\n')
  expect([first, cut, four]).toEqual(['one', 'tw', 'four'])
  expect(JSON.parse(loss!)).toMatchObject({ level: 'warn', lost: 2, msg: '2 log lines lost: ENOSPC' })
})

test('logging waits only once, and briefly, for a reader that hangs', () => {
  const disk = openDisk()
  const destination = createLogDestination(disk.write)
  Object.assign(disk, { room: 0, code: 'EAGAIN' })
  const wait = jest.spyOn(Atomics, 'wait').mockReturnValue('timed-out')
  for (let i = 0; i < 1000; i++) destination.write('one\n')
  const waitedMs = wait.mock.calls.reduce((sum, [, , , ms]) => sum + ms, 0)
  wait.mockRestore()
  expect(waitedMs).toBe(50)
  expect(disk.text).toBe('')
})
