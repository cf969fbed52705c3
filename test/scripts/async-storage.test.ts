import { AsyncLocalStorage } from 'node:async_hooks'

test('the start of a test file disables the storages of earlier files, which can still be used again', () => {
  const storage = new AsyncLocalStorage()
  const disable = jest.spyOn(storage, 'disable')
  storage.run('earlier', () => {})
  jest.isolateModules(() => require('../support/release-async-storage.cjs'))
  expect(disable).toHaveBeenCalledTimes(1)
  expect(storage.run('later', () => storage.getStore())).toBe('later')
})
