import { CibError } from '../../../cib/result/error.js';
import type { Collected } from '../../../lib/history/report/report.js';
import type { GatherOptions } from '../../../lib/history/report/request.js';
import { list, number, object, text } from '../../../lib/shape/shape.js';
import { type CommandResult, command } from '../../level.js';
import { remarks } from '../../result.js';
import { REPORT_GRAMMAR, reportOptions } from './report_options.js';

/**
 * Decode a peer's collection request.
 * @throws CibError `EINVAL`
 */
function decodeRequest(word: string | undefined, decode: (word: string) => GatherOptions): GatherOptions {
  try {
    return decode(word ?? '');
  } catch {
    throw new CibError('EINVAL', 'invalid report request from a peer node');
  }
}

export const REPORT = command({
  name: 'report',
  summary: 'Collect logs and state of all nodes into an archive',
  help: `Collects logs for a time range, the CIB, cluster status, scheduler inputs and system information. \`history\` reads the report. Passwords and other secrets are masked, unless report.sanitize_rule is empty.`,
  examples: [
    'report',
    'report -f 2pm -t 4pm report_1',
    'report -f "2026/09/05 12:30" -s -p "usern.*" /tmp/case7',
    'report -f 2d -S',
  ],
  effect: 'local',
  grammar: REPORT_GRAMMAR,
  output: object({
    path: text(),
    nodes: list('node', text()),
    from: number('Milliseconds since 1970'),
    to: number('Milliseconds since 1970'),
  }),
  async run(given, session): Promise<CommandResult<Collected> | undefined> {
    const { options, words } = given;
    const [{ collectReport, decodeOptions, gatherForPeer }, { reportContext }] = await Promise.all([
      import('../../../lib/history/report/report.js'),
      import('../history/context.js'),
    ]);
    const context = await reportContext(session);
    if (options.version) return remarks('crm report (metronome), compatible with crmsh 4.4');
    if (words[0] === '__collector') {
      session.narrateUnmasked(
        await gatherForPeer(context, decodeRequest(words[1], decodeOptions), (text) =>
          session.console.err(`${text}\n`),
        ),
      );
      return undefined;
    }
    if (words.length > 1) throw new CibError('EINVAL', `expected one report name, got ${words.length}`);
    const value = await collectReport(context, await reportOptions(session, given));
    const { momentText } = await import('../../../cib/time/moment.js');
    return {
      value,
      ...remarks(
        `The report is saved in ${value.path}`,
        `Report timespan: ${momentText(value.from)} - ${momentText(value.to)}`,
        `Including nodes: ${value.nodes.join(' ')}`,
        'Thank you for taking time to create this report',
      ),
    };
  },
  // The messages already give the result.
  render: { text: () => '' },
});
