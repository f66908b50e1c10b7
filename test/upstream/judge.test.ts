import { join } from 'node:path';
import t from 'tap';
import { CHECKOUT } from '../harness/examples.js';

const pass = (name: string) => ({ name, failure: null });
const fail = (name: string, failure = 'a diff') => ({ name, failure });

const RUN = { tests: ['good', 'gap'], results: [pass('good'), fail('gap')] };
const EXPECTATION = { size: 2, expectedFailures: [{ reason: 'not implemented', tests: ['gap'] }], filter: '' };

const CASES: [title: string, run: object, expectation: object, problems: string[]][] = [
  ['only expected failures', {}, {}, []],
  ['a filter that omits the expected failure', { results: [pass('good')] }, { filter: 'goo' }, []],
  ['a new failure', { results: [fail('good'), fail('gap')] }, {}, ['new failure: good']],
  ['a failure without text', { results: [fail('good', ''), fail('gap')] }, {}, ['new failure: good']],
  ['a fixed test', { results: [pass('good'), pass('gap')] }, {}, ['expected failure now passes: gap']],
  [
    'a renamed test, outside the filter',
    { tests: ['good', 'renamed'], results: [pass('good')] },
    { filter: 'good' },
    ['expected failure does not exist: gap'],
  ],
  ['a smaller suite', {}, { size: 3 }, ['found 2 tests, expected 3']],
  [
    'a repeated result in place of another',
    { results: [pass('good'), pass('good')] },
    {},
    ['no result for 1 of 2 tests, starting with: gap'],
  ],
  ['a crash after the last test', { error: 'exit status 1' }, {}, ['ended early: exit status 1']],
  ['a silent driver', { tests: [], results: [] }, {}, ['found 0 tests, expected 2']],
  ['a filter that selects nothing', { results: [] }, { filter: 'typo' }, ["no test name contains 'typo'"]],
];

t.test('a run passes only if it is complete and fails exactly as listed', async (t) => {
  const { judge } = await import(join(CHECKOUT, 'test/upstream/judge.mjs'));
  for (const [title, run, expectation, problems] of CASES)
    t.same(judge({ ...RUN, ...run }, { ...EXPECTATION, ...expectation }), problems, title);
});
