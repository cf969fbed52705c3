import type { TransferEvent } from './transfer/send-zone.ts'

/** An event for the operator's log. */
export interface AnsweringEvent {
  readonly kind:
    | TransferEvent['kind']
    | 'answer_failed'
    | 'thread_failed'
    | 'thread_restarted'
    | 'tcp_limited'
    | 'wildcard_listen'
    | 'small_buffers'
    | 'query_log_failed'
  readonly thread: string
  readonly message: string
  /** The query that caused the event, in hexadecimal. */
  readonly packet?: string
}

/** An event as a thread reports it. Its supervisor adds the name. */
export type ThreadEvent = Omit<AnsweringEvent, 'thread'>
