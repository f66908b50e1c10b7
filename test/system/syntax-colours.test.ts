/** The generated files for vim and nano, in the real editors. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import t from 'tap';
import { editorFiles } from '../../completions/editors.js';

const TEXT = `# a comment
primitive vip IPaddr2 \\
\tparams ip="192.0.2.1" \\
\top monitor interval=10s
location l vip \\
\trule -inf: #uname eq n1
`;

const directory = t.testdir({ 'edit.crm': TEXT });
for (const [path, text] of Object.entries(editorFiles())) {
  mkdirSync(dirname(join(directory, path)), { recursive: true });
  writeFileSync(join(directory, path), text);
}
const lacks = (...programs: string[]) =>
  programs.some((name) => spawnSync(name, ['--version']).error) && `needs ${programs.join(' and ')}`;

const GROUPS = {
  '# a': 'Comment',
  primitive: 'Statement',
  vip: 'Id',
  params: 'Clause',
  'ip=': 'Name',
  '"192': 'String',
  '-inf': 'Score',
  '#uname': '',
  monitor: '',
};

for (const [editor, site, ...options] of [
  ['vim', 'vim/vimfiles', '-es'],
  ['nvim', 'nvim/site', '--headless'],
] as const) {
  t.test(`${editor} knows the file type and colours the words`, { skip: lacks(editor) }, async (t) => {
    const places = Object.keys(GROUPS).map((word) => {
      const lines = TEXT.slice(0, TEXT.indexOf(word)).split('\n');
      return `synIDattr(synID(${lines.length}, ${(lines.at(-1) as string).length + 1}, 0), 'name')`;
    });
    writeFileSync(join(directory, 'vimrc'), `set nocompatible packpath^=${join(directory, site)}\nsyntax on\n`);
    const report = `call writefile([&filetype, ${places.join(', ')}], '${editor}.out')`;
    spawnSync(editor, [...options, '-n', '-i', 'NONE', '-u', 'vimrc', 'edit.crm', '-c', report, '-c', 'qa!'], {
      cwd: directory,
      timeout: 30_000,
    });
    const expected = ['crmsh', ...Object.values(GROUPS).map((group) => group && `crmsh${group}`)];
    t.same(
      readFileSync(join(directory, `${editor}.out`), 'utf8')
        .split('\n')
        .slice(0, -1),
      expected,
    );
  });
}

t.test('nano colours the words', { skip: lacks('nano', 'script') }, async (t) => {
  const command = 'nano --rcfile nano/metronome.nanorc --view edit.crm';
  const env = { ...process.env, TERM: 'xterm', HOME: directory };
  // Ctrl-L redraws the screen, and Ctrl-X leaves.
  const { stdout } = spawnSync('script', ['-qec', command, '/dev/null'], {
    cwd: directory,
    env,
    input: '\f\x18',
    encoding: 'utf8',
    timeout: 30_000,
  });
  t.notMatch(stdout, /Mistakes|Error in/);
  for (const coloured of ['34m# a comment', '33mprimitive', '36mip=', '32m"192.0.2.1"']) t.match(stdout, coloured);
});
