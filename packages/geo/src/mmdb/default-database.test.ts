import { openDatabase } from './database.ts'
import { defaultDatabase } from './default-database.ts'

test('the included database opens and has cells, and is opened once if it is kept', () => {
  const database = openDatabase(defaultDatabase(), { keep: true })
  expect('problem' in database ? database.problem : database.schema).toMatchObject({ vendor: 'DB-IP', hasCells: true })
  expect(openDatabase(defaultDatabase())).toBe(database)
})
