import t from 'tap';
import { posixPattern } from '../../../cib/posix/pattern.js';
import { fc } from '../../harness/property.js';

const CASES: readonly [pattern: string, matching: string[], other: string[]][] = [
  ['ra.*', ['ram', 'brace'], ['r']],
  ['^[[:alpha:]]+$', ['abc'], ['a1', '']],
  ['[^[:digit:]]', ['a'], ['1']],
  ['[]a]', [']', 'a'], ['b']],
  ['[a\\]]', ['a]', '\\]'], ['a', ']']],
  ['a{2}', ['aa'], ['a']],
  ['a{,x}', ['a{,x}'], ['aa']],
  ['\\.', ['a.b'], ['ab']],
  ['\\d', ['d'], ['1']],
  ['\\<b', ['a b'], ['ab']],
  ['^a{,2}$', ['', 'aa'], ['aaa']],
  ['^(.+)-\\1$', ['ab-ab'], ['ab-ba']],
  ['^a**$', ['', 'aa'], ['a*']],
  ['^a{2}+$', ['aaaa'], ['aaa']],
  ['(a))', ['a)'], ['a']],
  ['^[a[.-.]z[=x=]]$', ['-', 'x'], ['b', '.', '=']],
  ['#health', ['#health-cpu'], ['health']],
];

t.test('names match as POSIX extended regular expressions do', async (t) => {
  for (const [pattern, matching, other] of CASES) {
    const regex = posixPattern(pattern);
    for (const name of matching) t.ok(regex?.test(name), `${pattern} matches ${name}`);
    for (const name of other) t.notOk(regex?.test(name), `${pattern} does not match '${name}'`);
  }
});

t.test('an invalid expression is rejected', async (t) => {
  for (const pattern of ['[', '(', '[[:nope:]]', 'a\\', '(?:a)']) t.equal(posixPattern(pattern), undefined, pattern);
});

t.test('no pattern takes long', async (t) => {
  const name = 'a'.repeat(200);
  for (const pattern of ['(.*)*!', '(a|aa)+!', `${'.*'.repeat(30)}!`, '(a*)*\\1!']) {
    t.equal(posixPattern(pattern)?.test(name), false, pattern);
  }
  t.ok(posixPattern('(.*)*!|a$')?.test(name), 'the search is still complete');
  t.equal(posixPattern('((a{1000}){1000}){1000}'), undefined);
});

t.test('the longest alternative wins, as in glibc', async (t) => {
  t.same(posixPattern('ip-([0-9]|1[0-9])')?.exec('ip-12'), ['ip-12', '12']);
  t.same(posixPattern('(web|webapp)(-ip)?')?.exec('webapp-ip'), ['webapp-ip', 'webapp', '-ip']);
});

function longestMatch(source: string, text: string): RegExpExecArray | null {
  const start = text.search(source);
  for (let rest = 0; rest <= text.length; rest++) {
    const match = new RegExp(`(?:${source})(?=.{${rest}}$)`).exec(text);
    if (match?.index === start) return match;
  }
  return null;
}

t.test('a match is the longest that RegExp can find at the leftmost position', async (t) => {
  const tokens = fc.constantFrom(
    ...'a b . [^a] ^ $ | a* .+ b? a{1,2} (a|ab) (b.)* (a+)? (.){2} ((a)b*) (|b)'.split(' '),
  );
  const letters = fc.array(fc.constantFrom('a', 'b', 'c'), { maxLength: 8 });
  const same = fc.property(fc.array(tokens, { maxLength: 6 }), letters, (parts, characters) => {
    const source = parts.join('');
    const text = characters.join('');
    return JSON.stringify(posixPattern(source)?.exec(text) ?? null) === JSON.stringify(longestMatch(source, text));
  });
  t.doesNotThrow(() => fc.assert(same, { numRuns: 3000 }));
});
