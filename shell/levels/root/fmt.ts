import { CibError, fromFileError, onFile } from '../../../cib/result/error.js';
import { flag, list, maybe, object, text, type ValueOf } from '../../../lib/shape/shape.js';
import { FILE } from '../../grammar/expectation.js';
import { withOptions } from '../../grammar/options.js';
import { type CommandResult, command } from '../../level.js';
import { report } from '../../report.js';
import { linesText } from '../../result.js';
import type { Session } from '../../session.js';

const FILES = list(
  'file',
  object({
    file: text(),
    differs: flag('The file was not formatted'),
    text: maybe(text('The formatted text of standard input')),
  }),
);
type Formatted = ValueOf<typeof FILES>[number];

const OPTIONS = {
  check: { flags: ['--check'], summary: 'change nothing; exit with 1 if a file is not formatted' },
} as const;

export const FMT = command({
  name: 'fmt',
  later: true,
  summary: 'Format configuration files',
  help: 'Rewrites files in crm syntax in the layout of `configure show`, and lists those that it changed. A directory stands for its *.crm files; - formats standard input to standard output. It needs no cluster.\n\nOnly white space changes: statements keep their order and spelling, comments stay, and so does a blank line between groups. A file with a syntax error is left untouched.',
  examples: ['fmt cluster.crm', 'fmt --check cluster.crm'],
  effect: ({ options }) => (options.check ? 'reads' : 'local'),
  printsData: true,
  grammar: withOptions(OPTIONS, { ...FILE, title: '<path>' }),
  async run({ options, words }, session): Promise<CommandResult<Formatted[]>> {
    if (words.length === 0) throw new CibError('EINVAL', 'expected a file or a directory, or - for standard input');
    const { sourceFiles } = await import('../../source/paths.js');
    const files = sourceFiles(words);
    const value: Formatted[] = [];
    for (const file of files) {
      try {
        value.push(await formatFile(session, file, options.check));
      } catch (error) {
        report(session, fromFileError(error, file));
      }
    }
    return { value, failed: value.length < files.length || (options.check && value.some(({ differs }) => differs)) };
  },
  output: FILES,
  render: {
    text: (files: readonly Formatted[]) =>
      files.map(({ file, differs, text }) => text ?? linesText(differs ? [file] : [])).join(''),
  },
});

async function formatFile(session: Session, file: string, isCheck: boolean): Promise<Formatted> {
  const [{ formatText }, { readWhole }, { writeDurably }] = await Promise.all([
    import('../../source/format.js'),
    import('../../../lib/os/fs/read.js'),
    import('../../../lib/os/fs/write.js'),
  ]);
  const bytes = readWhole(file === '-' ? 0 : file);
  const before = bytes.toString('utf8');
  // Writing it back would change its encoding.
  if (!Buffer.from(before).equals(bytes)) throw new CibError('EILSEQ', 'not UTF-8 text', { file });
  session.mask.add(before);
  const after = formatText(before, file);
  if (file === '-' && !isCheck) return { file, differs: after !== before, text: after };
  if (after !== before && !isCheck) onFile(file, () => writeDurably(file, after));
  return { file, differs: after !== before };
}
