/** Whether a file could not be written because the disk or the user's quota is full. The server then works without it. */
export function isNoRoom(error: unknown): boolean {
  const { code } = error as NodeJS.ErrnoException
  return code === 'ENOSPC' || code === 'EDQUOT'
}

/**
 * Whether a file of the state directory could not be kept because the disk is full. In this case the directory itself may be
 * missing.
 */
export function isNotKept(error: unknown): boolean {
  return isNoRoom(error) || (error as NodeJS.ErrnoException).code === 'ENOENT'
}
