/** Divides a statement into the lines that `configure show` would give it. That needs no values of variables. */
import { asWritten, SyntaxFault } from '../grammar/fault.js';
import { Reader } from '../grammar/reader.js';
import { replaceUses, usesIn } from '../grammar/variables.js';
import type { Word } from '../grammar/words.js';
import { readMonitor } from './monitor.js';
import { ANY_CLUSTER, readObject, wordsOf } from './read.js';

/** A value for each kind of place: an id, score, boolean, role, action, loss policy, and so on. */
const SAMPLES = [
  'x',
  '1',
  'true',
  'Started',
  'stop',
  'Mandatory',
  'ocf',
  'lt',
  'read',
  'member',
  'string',
  'and',
  'defined',
];
const SAMPLE_WORD = new RegExp(`x\\d+|${SAMPLES.join('|')}|\\d`, 'gi');
/** How many variables may have caused a fault. */
const MAX_SUSPECTS = 4;

/** The indexes of the words that begin a clause, or why there are none. */
type Parsed = readonly number[] | SyntaxFault;

/** @throws CibError for a syntax error */
export function clausesOf(statement: string): Word[][] {
  const words = wordsOf(statement);
  const usesVariables = usesIn(statement).some(({ name }) => name);
  const sampled = usesVariables ? parseWithSamples(words) : parse(words);
  // Without --vars, the names are ordinary text.
  const starts = usesVariables && sampled instanceof SyntaxFault ? parse(words) : sampled;
  if (starts instanceof SyntaxFault) throw sampled;
  return starts.map((start, at) => words.slice(start, starts[at + 1]));
}

function parse(words: readonly Word[]): Parsed {
  const reader = new Reader(words);
  try {
    if (reader.keyword('monitor')) {
      readMonitor(reader, ANY_CLUSTER.vocabulary);
      reader.finish();
    } else readObject(words, ANY_CLUSTER, reader);
    return [...new Set([0, ...reader.clauses])];
  } catch (error) {
    if (error instanceof SyntaxFault) return error;
    throw error;
  }
}

/** Changes the sample of one variable at a time, as long as that leads to a new fault. */
function parseWithSamples(written: readonly Word[]): Parsed {
  const places = written.flatMap(({ text, start }) => usesIn(text).flatMap(({ name }) => (name ? start : [])));
  const attempt = (values: readonly string[]): Parsed => {
    let at = 0;
    return parse(
      written.map((word) => {
        const text = replaceUses(word.text, () => values[at++]);
        return { ...word, text, isSubstituted: text !== word.text };
      }),
    );
  };
  const initial = places.map((_, at) => `x${at}`);
  const first = attempt(initial);
  if (!(first instanceof SyntaxFault)) return first;
  let furthest = first;
  const pending = [{ values: initial, fault: first }];
  const seen = new Set<string>();
  for (let next = pending.pop(); next; next = pending.pop()) {
    const { offset } = next.fault;
    if (offset > furthest.offset) furthest = next.fault;
    const before = places.flatMap((start, at) => (start <= offset ? at : [])).slice(-MAX_SUSPECTS);
    // A constraint's last word is read before its resources.
    for (const at of new Set([...before, ...(places.length > 0 ? [places.length - 1] : [])])) {
      for (const sample of SAMPLES) {
        const values = next.values.with(at, sample);
        const fault = attempt(values);
        if (!(fault instanceof SyntaxFault)) return fault;
        const key = `${fault.offset} ${fault.problem.replace(SAMPLE_WORD, '')}`;
        if (fault.offset >= offset && !seen.has(key)) pending.push({ values, fault });
        seen.add(key);
      }
    }
    pending.sort((a, b) => a.fault.offset - b.fault.offset);
  }
  return asWritten(furthest, written);
}
