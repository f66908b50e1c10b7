import t from 'tap';
import { UsageError } from '../../lib/os/arguments/parse.js';
import { splitWords } from '../../shell/grammar/words.js';
import { lineOf } from '../../shell/main.js';
import { parseCommandLine } from '../../shell/options.js';

t.test('options precede the command', async (t) => {
  t.match(parseCommandLine(['-F', '-D', 'plain', 'configure', 'delete', '-f', 'x']), {
    options: { force: true },
    display: 'plain',
    words: ['configure', 'delete', '-f', 'x'],
  });
  t.match(parseCommandLine(['-wn', '--cib=test', '-ffile']), {
    options: { wait: true, no: true },
    cib: 'test',
    file: 'file',
    words: [],
  });
  t.match(
    parseCommandLine(['-o', 'json', '-o', 'core.pager=cat', '-R', '-H', 'x', '-X', 'y', '--scriptdir', 'z', '-d']),
    {
      options: { format: 'json' },
    },
  );
  t.match(parseCommandLine(['-f', '-']), { file: '-' });
  t.match(parseCommandLine(['--', '-x']), { words: ['-x'] });
  t.match(parseCommandLine(['--version']), { show: 'version' });
});

t.test('invalid options are refused', async (t) => {
  for (const args of [['-Z'], ['--nonsense'], ['-f'], ['-D', 'pink'], ['-o', 'yaml'], ['--force=yes']]) {
    try {
      parseCommandLine(args);
      t.fail(args.join(' '));
    } catch (error) {
      t.type(error, UsageError, args.join(' '));
    }
  }
});

t.test('arguments with blanks are quoted', async (t) => {
  t.equal(lineOf(['configure', 'primitive', 'a b', 'c="d e"', 'f']), `configure primitive "a b" 'c="d e"' f`);
  const mixed = `sed 's/"a b"/c\\\\d/'`;
  t.same(
    splitWords(lineOf(['sh', mixed, 'a \\\\ b'])).map(({ text }) => text),
    ['sh', mixed, 'a \\\\ b'],
  );
  t.equal(lineOf(['param', 'a', 'set', 'b', '"1', '2', '3"', 'c d']), 'param a set b "1 2 3" "c d"');
  t.equal(lineOf(['a="b', 'c', "it's"]), `'a="b' c "it's"`);
  t.equal(lineOf(['lab', 'sh', '//op[@id="m"]', 'ip="10.0.0.1"']), `lab sh '//op[@id="m"]' ip="10.0.0.1"`);
});
