import { once } from 'node:events'
import { type Disk, describeConnectionError, type StoreAccess } from '@windrose/system'
import { createRedisClient } from './create-client.ts'
import { readRedisLogin } from './redis-login.ts'

/**
 * Gives a user of a running store exactly these rules. Without rules it removes the user, and Redis closes its connections. Rejects
 * if the store is unreachable or refuses.
 */
export async function changeUser(disk: Disk, access: StoreAccess, user: string, rules?: string): Promise<void> {
  const client = createRedisClient(await readRedisLogin(disk, access), 'administrator')
  try {
    await once(client, 'ready').catch((error: Error) => {
      throw error.message === '' ? new Error(describeConnectionError(error)) : error
    })
    // Each selector is one argument.
    const words = rules?.match(/\([^)]*\)|\S+/g)
    await (words ? client.call('ACL', 'SETUSER', user, 'reset', ...words) : client.call('ACL', 'DELUSER', user))
  } finally {
    client.on('error', () => undefined).disconnect()
  }
}
