/** YAML and JSON with the position of every value, for packages that read other files than windrose.yaml. */
export type { DocumentPath } from './document-path.ts'
export { entriesInOrder } from './entries-in-order.ts'
export { readDocument } from './read-document.ts'
export { positionOf, type SourceDocument, tagAt } from './source-document.ts'
