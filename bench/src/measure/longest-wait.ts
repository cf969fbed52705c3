/** The longest time in milliseconds that `ask` took, again and again until `work` was done. `now` is the clock. */
export async function longestWait(
  work: Promise<unknown>,
  ask: () => Promise<unknown>,
  now: () => number = () => performance.now(),
): Promise<number> {
  let isDone = false
  let longest = 0
  const askOften = async (): Promise<void> => {
    while (!isDone) {
      const start = now()
      await ask()
      longest = Math.max(longest, now() - start)
    }
  }
  const working = work.finally(() => {
    isDone = true
  })
  await Promise.all([working, askOften()])
  return longest
}
