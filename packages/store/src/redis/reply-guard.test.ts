import { ReplyGuard } from './reply-guard.ts'

const REPLIES = Buffer.from('+OK\r\n$5\r\n*9\r\n$\r\n*2\r\n$1\r\n0\r\n*3\r\n$1\r\na\r\n$-1\r\n*0\r\n:12\r\n-ERR no\r\n')

test('replies of Redis are accepted in any pieces, as long as there is a command for each', () => {
  for (let length = 1; length <= REPLIES.length; length++) {
    const guard = new ReplyGuard()
    for (let at = 0; at < REPLIES.length; at += length) {
      expect(guard.problemOf(REPLIES.subarray(at, at + length), 5, false)).toBeUndefined()
    }
  }
  expect(new ReplyGuard().problemOf(REPLIES, 4, false)).toBe('it sent an unsolicited reply')
})
