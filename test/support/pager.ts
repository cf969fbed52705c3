import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { Origin } from './origins.ts'
import { eventually } from './processes.ts'

/** The fields of a message that tests read. */
export interface Page {
  readonly status: 'down' | 'up'
  readonly subject: string
  readonly incident: { readonly id: string }
}

/** A receiver that keeps all messages. It has turned the tickets off. */
export class Pager {
  readonly pages: Page[] = []
  readonly #origin: Origin

  private constructor(port: number) {
    this.#origin = Origin.http('127.0.0.1', port, async (request, response) => {
      this.pages.push(JSON.parse((await request.toArray()).join('')))
      response.end()
    })
  }

  static async open(): Promise<Pager> {
    const pager = new Pager(await freePort())
    await pager.#origin.open()
    return pager
  }

  /** The key `notify` of a server's configuration. */
  get notify(): string {
    return `notify: [{ url: "http://127.0.0.1:${this.#origin.port}/", problems: off }]`
  }

  /** Resolves to the first such message. */
  async until(status: Page['status'], subject: string): Promise<Page> {
    const isWanted = (page: Page): boolean => page.status === status && page.subject === subject
    const pages = await eventually(
      () => this.pages,
      (all) => all.some(isWanted),
    )
    return pages.find(isWanted)!
  }

  close(): Promise<void> {
    return this.#origin.close()
  }
}
