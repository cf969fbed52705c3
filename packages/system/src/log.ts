/** What the packages below the server need of a logger; pino has it. */
export interface Log {
  info(fields: LogFields, message: string): void
  warn(fields: LogFields, message: string): void
  error(fields: LogFields, message: string): void
}

/** Every line has the name of its event, so that people can search for it. */
interface LogFields {
  readonly event: string
  readonly [field: string]: unknown
}
