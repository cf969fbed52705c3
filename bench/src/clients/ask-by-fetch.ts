/** Asks a URL once a second, for ever. Browsers and Node.js get this function as text, so it uses nothing outside itself. */
export async function askByFetch(argument: string, write: (line: string) => void): Promise<never> {
  const [url = '', from] = argument.split(',')
  const until = (time: number): Promise<void> =>
    new Promise((resolve) => setTimeout(resolve, Math.max(0, time - Date.now())))
  await until(Number(from))
  for (;;) {
    const began = Date.now()
    const site = await fetch(url, { cache: 'no-store', signal: AbortSignal.timeout(3000) } as RequestInit)
      .then(async (response) => [await response.text(), response.ok] as const)
      .then(
        ([body, isOk]) => (isOk ? body : '-'),
        () => '-',
      )
    await until(began + 1000)
    write(`${url} ${began} ${Date.now()} ${site}`)
  }
}
