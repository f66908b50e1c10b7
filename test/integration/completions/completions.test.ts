import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import t from 'tap';
import { generatedFiles } from '../../../completions/main.js';
import { allOptions } from '../../../lib/command/help.js';
import { TOOLS } from '../../../tools/registry.js';

t.test('untrusted names are quoted, and never run', async (t) => {
  const { crm_resource, cibadmin } = TOOLS;
  const folder = t.testdir({ 'a$(touch RUN)': '', 'plain.xml': '' });
  const hostile = ['$(touch RUN)', '`touch RUN`', 'a b', '*', "it's", 'plain', '-x;touch RUN'];
  const complete = async (load: typeof crm_resource, words: readonly string[]) => {
    if (!load) throw new Error('no such command');
    const command = await load();
    const script = generatedFiles(command)[`bash-completion/completions/${command.name}`];
    const lines = hostile.map((name) => `'${name.replaceAll("'", "'\\''")}'`).join(' ');
    const run = `${script}
      compopt() { :; }; metronome() { printf '%s\\n' ${lines}; }
      COMP_WORDS=(${command.name} ${words.join(' ')} ''); COMP_CWORD=${words.length + 1}
      _metronome_${command.name}; printf '%s\\n' "\${COMPREPLY[@]}"`;
    const { stdout, error } = spawnSync('bash', ['-c', run], { cwd: folder, encoding: 'utf8' });
    return error ? undefined : stdout.trimEnd().split('\n');
  };
  const names = await complete(crm_resource, ['-r']);
  const files = await complete(cibadmin, ['--xml-file']);
  if (!names || !files) {
    await t.test('in bash', { skip: 'needs bash' }, async () => {});
    return;
  }
  const typed = spawnSync('bash', ['-c', `printf '%s\\n' ${names.join(' ')}`], {
    cwd: folder,
    encoding: 'utf8',
  }).stdout;
  t.same(typed.trimEnd().split('\n'), hostile, 'typed, they are what they were');
  t.same(files.sort(), ['a$(touch RUN)', 'plain.xml']);
  t.same(readdirSync(folder).sort(), ['a$(touch RUN)', 'plain.xml'], 'nothing was run');
});

for (const [name, load] of Object.entries(TOOLS)) {
  t.test(name, async (t) => {
    const command = await load();
    t.equal(command.name, name, 'is registered under its own name');
    const files = generatedFiles(command);
    const listed = Object.entries(allOptions(command)).filter(([, spec]) => !spec.hidden && !spec.deprecated);
    for (const [file, text] of Object.entries(files)) {
      for (const [option] of listed) {
        const spelled = file.endsWith('.fish')
          ? `-l ${option}`
          : file.endsWith('.8')
            ? option.replaceAll('-', '\\-')
            : `--${option}`;
        t.ok(text.includes(spelled), `${file} knows --${option}`);
      }
    }
    const bash = spawnSync('bash', ['-n'], { input: files[`bash-completion/completions/${name}`] });
    if (bash.error === undefined) t.equal(String(bash.stderr), '', 'bash accepts its completion');
  });
}
