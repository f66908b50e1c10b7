import { EXIT } from '../../cib/result/codes.js';
import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import type { LiveClient } from '../../lib/clients/cib/client.js';
import type { Fencer } from '../../lib/clients/fencer/fencer.js';
import type { Context } from '../../lib/command/context.js';
import { renderXml } from '../../lib/command/render.js';
import type { Args } from '../../lib/os/arguments/parse.js';
import { agentEnvironment, type Event, eventsOf, fencingEvent } from './agent.js';
import { helpText, press, type Screen, screenOf } from './keys.js';
import type { Mode } from './mode.js';
import type { Name } from './options.js';
import { renderStatus } from './page.js';
import { Refresh } from './refresh.js';
import type { Terminal } from './screen.js';
import { collectStatus, type DisplayOptions, UpgradeError } from './status.js';

/** The I/O of a `Watch`, which tests replace. */
export interface WatchIo {
  /**
   * Open a new CIB connection.
   * @throws CibError
   */
  connect(): Promise<LiveClient>;
  /** Present in console mode. */
  readonly terminal?: Terminal;
  /** Write the output file. */
  write(text: string): void;
  /** Run the external agent with these additional variables. */
  notify(environment: Readonly<Record<string, string>>): void;
  /**
   * Start a timer.
   * @returns a function that cancels it
   */
  after(milliseconds: number, callback: () => void): () => void;
  /** Register a handler for termination signals. */
  onEnd(callback: () => void): void;
}

/** Shows the status after each change and once per interval, until it is terminated. */
export class Watch {
  private screen: Screen;
  private readonly refresh: Refresh;
  private client: LiveClient | undefined;
  private fencer: Fencer | undefined;
  private cib: Element | undefined;
  private cancel: (() => void) | undefined;
  private busy = false;
  private isRedrawQueued = false;
  private hasWriteFailed = false;
  private ended = false;
  private done: () => void = () => {};

  constructor(
    private readonly mode: Mode,
    display: DisplayOptions,
    private readonly args: Args<Name>,
    private readonly context: Context,
    private readonly io: WatchIo,
  ) {
    this.screen = screenOf(display);
    this.refresh = new Refresh(mode.intervalMs);
  }

  /** Resolves after termination. */
  async run(): Promise<void> {
    const finished = new Promise<void>((resolve) => {
      this.done = resolve;
    });
    const { terminal } = this.io;
    this.io.onEnd(() => this.end());
    terminal?.enter(
      (key) => this.handleKey(key),
      () => this.redraw(false),
    );
    this.message('Not connected to CIB: Waiting for initial connection');
    this.redraw(true);
    await finished;
    terminal?.leave();
    this.fencer?.close();
    await this.client?.close();
  }

  private end(): void {
    this.ended = true;
    this.cancel?.();
    this.done();
  }

  private handleKey(key: string): void {
    if (key === 'quit') this.end();
    else {
      this.screen = press(key, this.screen);
      this.redraw(false);
    }
  }

  /** Handle a CIB notification. */
  private handleChange(patch: Element): void {
    if (this.args.has('external-agent')) for (const event of eventsOf(patch)) this.notify(event);
    const wait = this.refresh.changed(this.context.now().getTime());
    if (wait === 0) this.redraw(true);
    else this.scheduleRedraw(wait);
  }

  private scheduleRedraw(milliseconds: number): void {
    this.cancel?.();
    this.cancel = this.io.after(milliseconds, () => this.redraw(true));
  }

  /** Redraw the status. A request during a redraw causes one more afterwards. */
  private redraw(query: boolean): void {
    if (query) this.cib = undefined;
    if (this.busy) {
      this.isRedrawQueued = true;
      return;
    }
    this.busy = true;
    void this.show().finally(() => {
      this.busy = false;
      if (this.ended) return;
      if (this.isRedrawQueued) {
        this.isRedrawQueued = false;
        this.redraw(false);
      } else this.scheduleRedraw(this.mode.intervalMs);
    });
  }

  private async show(): Promise<void> {
    try {
      this.cib ??= await this.query();
      // Cloned, because a schema upgrade modifies its input.
      const status = await collectStatus(this.cib.clone(), this.screen, this.args, this.context);
      if (this.ended) return;
      this.refresh.refreshed(this.context.now().getTime());
      const text = this.screen.help
        ? helpText(this.screen)
        : await renderStatus(status, this.mode, this.args, this.context);
      if (this.io.terminal) this.io.terminal.show(text);
      else if (this.mode.format !== 'none') this.write(text);
    } catch (error) {
      if (error instanceof UpgradeError) this.message(error.lines.join('\n'));
      else if (error instanceof CibError) this.handleDisconnect(error);
      else throw error;
    }
  }

  private async query(): Promise<Element> {
    this.client ??= await this.connect();
    if (this.args.has('watch-fencing') && !this.fencer) await this.watchFencing();
    return (await this.client.call({ operation: 'query' })).output as Element;
  }

  private async connect(): Promise<LiveClient> {
    const client = await this.io.connect();
    try {
      await client.subscribe(({ patch }) => this.handleChange(patch));
    } catch (error) {
      // A user under ACLs gets no notifications: the status is refreshed at each interval.
      if (!(error instanceof CibError) || error.code !== 'EACCES') throw error;
    }
    return client;
  }

  private notify(event: Event): void {
    this.io.notify(agentEnvironment(event, this.args.value('external-recipient')));
  }

  /** If the fencer is down, the next refresh tries again. */
  private async watchFencing(): Promise<void> {
    try {
      this.fencer = await this.context.fencer();
      this.fencer.onEvent((event) => {
        if (event.kind === 'fenced') this.notify(fencingEvent(event.action));
      });
      this.fencer.onClosed(() => {
        this.fencer = undefined;
      });
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
    }
  }

  /** Write errors such as a full disk only cause a warning, so that notifications and updates continue. */
  private write(text: string): void {
    try {
      this.io.write(text);
      this.hasWriteFailed = false;
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      if (!this.hasWriteFailed)
        this.context.warn(`${this.context.program}: cannot write ${this.mode.to}: ${error.message}\n`);
      this.hasWriteFailed = true;
    }
  }

  /** Drop the connection. The next interval reconnects. */
  private handleDisconnect(error: CibError): void {
    void this.client?.close().catch(() => {});
    this.client = undefined;
    this.message(`Not connected to CIB: ${error.rc.description}`);
  }

  private message(text: string): void {
    if (this.ended) return;
    if (this.io.terminal) this.io.terminal.show(`${text}\n`);
    else if (this.mode.format === 'text') this.write(`${text}\n`);
    else if (this.mode.format === 'html') void this.htmlMessage(text);
    else if (this.mode.format !== 'none') this.write(this.failureDocument(text));
  }

  /** An error document that replaces the status, so that readers of the file do not see stale data. */
  private failureDocument(text: string): string {
    const command = { render: { text: () => '', xml: () => [] } };
    return renderXml(command, { errors: [text] }, EXIT.DISCONNECT, this.context).stdout;
  }

  private async htmlMessage(text: string): Promise<void> {
    const [{ pageText }, { tag }, { pageOptions }] = await Promise.all([
      import('../../lib/status/html/page.js'),
      import('../../lib/status/html/write.js'),
      import('./page.js'),
    ]);
    if (!this.cib) this.write(pageText([tag('span', {}, text)], pageOptions(this.mode, this.args)));
  }
}
