import { userInfo } from 'node:os'

/** The user who runs the command. In containers, a user id often has no name. */
export function userName(): string {
  try {
    return userInfo().username
  } catch {
    return `uid ${process.getuid?.()}`
  }
}
