import { constants } from 'node:fs';
import { open } from 'node:fs/promises';
import { outputMask, type Secret } from '../../../cib/options/secret-text.js';
import type { Execution, RunningOperation } from '../../../lib/agents/execute.js';
import { enqueue } from '../../../lib/os/logging/output.js';
import type { MessageSource } from './watch.js';

const MAX_READ_BYTES = 256 * 1024;
const MAX_PRINTED_LENGTH = 256 * 1024;
const MAX_LOGGED_LINES = 100;
/** Other users can write to the log's directory. */
const READ = constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK;
/** The libraries for Perl and Python put the time between the tag and the level. */
const LEVEL_AND_TEXT = /(CRIT|CRITICAL|ERROR|WARNING|INFO|NOTICE|DEBUG): (.*)/;

/** An agent's output, between the warnings and the errors that `ocf_log` and `ocf_run` wrote to the detail log. */
export class AgentMessages implements MessageSource {
  /** Lines by their text without the level. */
  private logged: ReadonlyMap<string, string> | undefined;

  /** @param secrets the values to mask */
  constructor(
    private readonly resource: string,
    private readonly agent: Pick<RunningOperation, 'pid' | 'printed'>,
    private readonly logFile: string | undefined,
    private readonly secrets: () => readonly Secret[],
  ) {}

  async refresh(): Promise<void> {
    const { logFile, resource, agent } = this;
    if (logFile === undefined || agent.pid === undefined) return;
    const tag = `(${resource})[${agent.pid}]:`;
    // In the queue of the log's writes, a hanging disk blocks only one thread.
    const tail = await new Promise<string>((resolve, reject) => enqueue(() => readTail(logFile).then(resolve, reject)));
    const logged = new Map(this.logged);
    for (const line of tail.split('\n').filter((each) => each.includes(tag))) {
      const [message = '', level = '', text = ''] = LEVEL_AND_TEXT.exec(line.slice(line.indexOf(tag))) ?? [];
      if (/^(?:CRIT|ERROR|WARNING)/.test(level)) logged.set(text.trim(), message);
    }
    this.logged = new Map([...logged].slice(-MAX_LOGGED_LINES));
  }

  lines(result?: Execution): string[] {
    const { stdout = '', stderr = '' } = result ?? this.agent.printed?.() ?? {};
    const printed = `${stdout}\n${stderr}`.slice(-MAX_PRINTED_LENGTH);
    const logged = [...(this.logged ?? [])].flatMap(([text, line]) => (printed.includes(text) ? [] : [line]));
    // Only the last lines are quoted, and the warnings of a retry loop would displace a printed error.
    const warnings = logged.filter((line) => line.startsWith('WARNING'));
    const errors = logged.filter((line) => !line.startsWith('WARNING'));
    return outputMask(this.secrets())([...warnings, printed, ...errors].join('\n')).split('\n');
  }
}

async function readTail(path: string): Promise<string> {
  const file = await open(path, READ);
  try {
    const { size } = await file.stat();
    const buffer = Buffer.alloc(Math.min(size, MAX_READ_BYTES));
    const { bytesRead } = await file.read(buffer, 0, buffer.length, size - buffer.length);
    return buffer.toString('utf8', 0, bytesRead);
  } finally {
    await file.close();
  }
}
