import type { Readable, Writable } from 'node:stream';

// biome-ignore lint/suspicious/noExplicitAny: messages are compared as plain JSON
type Json = any;

/** A client that shares no code with the server's library. */
export class Client {
  private buffer = Buffer.alloc(0);
  private readonly inbox: Json[] = [];
  private wake = (): void => {};
  private lastId = 0;

  constructor(
    private readonly toServer: Writable,
    fromServer: Readable,
  ) {
    fromServer.on('data', (chunk: Buffer) => {
      this.buffer = Buffer.concat([this.buffer, chunk]);
      for (;;) {
        const [head = '', length] = /^Content-Length: (\d+)\r\n\r\n/.exec(this.buffer.toString('latin1', 0, 99)) ?? [];
        const end = head.length + Number(length);
        if (!(this.buffer.length >= end)) return this.wake();
        this.inbox.push(JSON.parse(this.buffer.toString('utf8', head.length, end)));
        this.buffer = this.buffer.subarray(end);
      }
    });
  }

  write(body: string): void {
    this.toServer.write(`Content-Length: ${Buffer.byteLength(body)}\r\n\r\n${body}`);
  }

  notify(method: string, params?: unknown): void {
    this.write(JSON.stringify({ jsonrpc: '2.0', method, params }));
  }

  /** @returns the result, or `{ error: message }` */
  async request(method: string, params?: unknown): Promise<Json> {
    const id = ++this.lastId;
    this.write(JSON.stringify({ jsonrpc: '2.0', id, method, params }));
    const { result, error } = await this.next((message) => message.id === id);
    return error ? { error: error.message } : result;
  }

  /** The next diagnostics of a document. */
  async diagnostics(uri: string): Promise<Json[]> {
    return (await this.next(({ params }) => params?.uri === uri)).params.diagnostics;
  }

  open(uri: string, text: string): Promise<Json[]> {
    this.inbox.length = 0;
    this.notify('textDocument/didOpen', { textDocument: { uri, languageId: 'crm', version: 1, text } });
    return this.diagnostics(uri);
  }

  change(uri: string, text: string): Promise<Json[]> {
    this.inbox.length = 0;
    this.notify('textDocument/didChange', { textDocument: { uri, version: 2 }, contentChanges: [{ text }] });
    return this.diagnostics(uri);
  }

  private async next(isWanted: (message: Json) => boolean): Promise<Json> {
    for (;;) {
      const at = this.inbox.findIndex(isWanted);
      if (at >= 0) return this.inbox.splice(at, 1)[0];
      await new Promise<void>((resolve) => (this.wake = resolve));
    }
  }
}
