import type { StatusBody } from '@windrose/api'
import { fetchApi } from '../../bench/src/measure/fetch-api.ts'
import type { TestServer } from './server.ts'

export async function statusOf(server: TestServer): Promise<StatusBody> {
  return (await (await fetchApi(`${server.api}/api/v1/status`)).json()) as StatusBody
}

/** The value of the sample that begins with this text: `windrose_ready`, `x_total{result="success"}`. */
export async function metric(server: TestServer, sample: string): Promise<number | undefined> {
  const text = await (await fetchApi(`${server.api}/metrics`)).text()
  const line = text.split('\n').find((candidate) => candidate.startsWith(`${sample} `))
  return line === undefined ? undefined : Number(line.slice(sample.length + 1))
}

/** The verdict of an endpoint by its id. */
export async function verdictOf(server: TestServer, id: string): Promise<string | undefined> {
  return (await statusOf(server)).endpoints.find((endpoint) => endpoint.id === id)?.verdict
}
