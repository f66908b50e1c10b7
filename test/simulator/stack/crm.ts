/** The real crm on a simulated node. Time passes only while it waits for the cluster, so that runs are reproducible. */
import assert from 'node:assert/strict';
import { setImmediate } from 'node:timers/promises';
import type { Request } from '../../../cib/operations/request.js';
import { CibError } from '../../../cib/result/error.js';
import { attributesOver } from '../../../lib/clients/attributes/live.js';
import type { Sleep } from '../../../lib/clients/cib/changes.js';
import type { LiveClient } from '../../../lib/clients/cib/client.js';
import type { Connection } from '../../../lib/clients/connection.js';
import { controllerOver } from '../../../lib/clients/controller/controller.js';
import type { Daemons } from '../../../lib/command/daemons.js';
import { withoutSignalHandlers } from '../../../lib/os/before-signal.js';
import type { ShellOptions } from '../../../shell/session.js';
import type { Editor } from '../../../shell/terminal/editor/editor.js';
import { capture, runEmbedded } from '../../../tools/embedded.js';
import { NOUNS } from '../../../tools/pcs/nouns.js';
import { runLine } from '../../../tools/pcs/run.js';
import { bench } from '../../shell/harness.js';
import { EPOCH_MS } from '../host.js';
import type { Machine } from './machine.js';
import type { Site } from './site.js';

const TIMEOUT_MS = 240_000;
/** The product's limit on a request to the DC is in real time. */
const REQUEST_TIMEOUT_MS = 10_000;

/** A program on a simulated node. */
export class Program {
  isDone = false;
  /** It sends nothing more, but keeps its connections. */
  isSuspended = false;
  /** Called when it has sent a request to the CIB manager. */
  onRequest = (_request: Request): void => {};
  /** Called when such a request has succeeded. */
  onReply = (_request: Request): void => {};
  private waiting = 0;
  private onClose = (): void => {};

  constructor(
    private readonly site: Site,
    private readonly machine: Machine,
    readonly process = machine.system,
  ) {}

  /** Simulated time must not pass meanwhile. */
  get isComputing(): boolean {
    return !this.isDone && this.waiting === 0 && !this.process.hasCrashed && !this.isSuspended;
  }

  readonly now = (): number => EPOCH_MS + this.site.timeline.now;

  readonly cib = async (): Promise<LiveClient> => {
    const { machine, process } = this;
    const client = await (process === machine.system
      ? machine.openCib(process, 'crm')
      : machine.openClosingCib(process, 'crm'));
    return {
      ...client,
      call: (request) => {
        const reply = this.awaited(() => client.call(request));
        this.onRequest(request);
        reply.then(
          () => this.onReply(request),
          () => {},
        );
        return reply;
      },
      queryText: (request) => this.awaited(() => client.queryText(request)),
      history: (...args) => this.awaited(() => client.history(...args)),
      subscribe: (...args) => this.awaited(() => client.subscribe(...args)),
      close: () => client.close().finally(() => this.onClose()),
    };
  };

  readonly sleep: Sleep = (milliseconds, signal) =>
    this.awaited(
      () =>
        new Promise((resolve) => {
          this.process.after(milliseconds, resolve);
          signal?.addEventListener('abort', () => resolve());
        }),
    );

  readonly daemons: Daemons = {
    attributes: async () => attributesOver(await this.connect('attributes')),
    controller: async () => controllerOver(await this.connect('controller')),
    fencer: () => Promise.reject(new CibError('ENOTCONN')),
  };

  /** @returns the JSON document */
  async crm(home: string, line: string, options: Partial<ShellOptions>) {
    const { cib, sleep, daemons } = this;
    const { run, stdout } = bench(home, {
      outside: { cib, sleep, daemons, currentDc: async () => this.site.dc?.node.name },
      env: { CIB_file: '', METRONOME_DIR: home },
      clock: this.now,
      options: { ...options, format: 'json', settings: [['core.check_frequency', 'never']] },
    });
    // A killed program would leave its handlers behind.
    await withoutSignalHandlers(() => run(line)).finally(() => {
      this.isDone = true;
    });
    return JSON.parse(stdout());
  }

  /** Runs pcs or a tool, and returns its exit status. */
  async tool(line: string): Promise<number> {
    const [name = '', ...args] = line.split(' ');
    const { cib, sleep, daemons } = this;
    const embedder = { ...daemons, env: {}, now: () => new Date(this.now()), sleep, cib };
    const run = () =>
      name === 'pcs'
        ? capture(embedder, (make, streams) => runLine(NOUNS, args, make, streams))
        : runEmbedded(embedder, name, args);
    const { status } = await withoutSignalHandlers(run).finally(() => {
      this.isDone = true;
    });
    return status;
  }

  /**
   * Types lines at the prompt of a terminal.
   * @param answer gets what was printed since the last question; time may pass until it resolves
   * @returns whether all lines have succeeded, and what was printed after the last question
   */
  async prompt(home: string, lines: readonly string[], answer: (shown: string) => Promise<boolean>) {
    const { cib, sleep, daemons } = this;
    const { session, run, output } = bench(home, {
      outside: { cib, sleep, daemons, currentDc: async () => this.site.dc?.node.name },
      env: { CIB_file: '', METRONOME_DIR: home },
      clock: this.now,
      rows: 1000,
      options: { settings: [['core.check_frequency', 'never']] },
    });
    session.prompter = (question) => this.awaited(async () => ((await answer(output() + question)) ? 'y' : 'n'));
    const editor: Pick<Editor, 'closing' | 'announce' | 'unlessTyping'> = {
      closing: new AbortController().signal,
      announce: (line) => session.console.out(`${line}\n`),
      // The prompt would return after five seconds of real time. This user waits until crm has closed its log.
      unlessTyping: async (work) => {
        const end = await work;
        if (end === 'timeout') await new Promise<void>((resolve) => (this.onClose = resolve));
        return undefined;
      },
    };
    session.editor = editor as Editor;
    const ok = await withoutSignalHandlers(() => run(...lines)).finally(() => {
      this.isDone = true;
    });
    return { ok, printed: output() };
  }

  /** A process that was killed sends nothing more. */
  private awaited<T>(begin: () => Promise<T>): Promise<T> {
    if (this.process.hasCrashed || this.isSuspended) return new Promise(() => {});
    this.waiting++;
    return begin().finally(() => this.waiting--);
  }

  private async connect(daemon: 'attributes' | 'controller'): Promise<Connection> {
    const connection = await this.machine.connect(this.process, daemon, 'crm');
    const request = <Reply>(body: object) =>
      new Promise<Reply>((resolve, reject) => {
        const cancel = this.site.timeline.after(REQUEST_TIMEOUT_MS, () => reject(new CibError('ETIME')));
        connection.request<Reply>(body).then(resolve, reject).finally(cancel);
      });
    return { ...connection, request: (body) => this.awaited(() => request(body)) };
  }
}

/**
 * Lets time pass whenever all programs wait.
 * @param programs may grow meanwhile
 */
export async function playUntil(
  site: Site,
  programs: readonly Program[],
  holds: () => boolean,
  timeoutMs = TIMEOUT_MS,
): Promise<void> {
  const { timeline } = site;
  const deadline = timeline.now + timeoutMs;
  const mustPause = (): boolean => holds() || programs.some(({ isComputing }) => isComputing);
  while (!holds()) {
    await setImmediate();
    if (!mustPause()) await timeline.play(1000, mustPause);
    if (timeline.now > deadline) assert.fail(`timed out\n${site.log.slice(-10).join('\n')}`);
  }
}

/** @returns the JSON document */
export async function runCrm(site: Site, machine: Machine, home: string, line: string, options: Partial<ShellOptions>) {
  const program = new Program(site, machine);
  const answer = program.crm(home, line, options);
  await playUntil(site, [program], () => program.isDone);
  return answer;
}
