import type { TextMask } from '../../cib/options/secret-text.js';
import type { CibError } from '../../cib/result/error.js';
import { toXmlText } from '../../cib/xml/characters.js';
import { Element, Text } from '../../cib/xml/element.js';
import { asData } from '../../lib/command/data.js';
import { maskedData, maskedElement } from '../../lib/command/mask.js';
import { resultXml } from '../../lib/command/render.js';
import { exitCode } from '../../lib/command/run.js';
import { API_VERSION } from '../../lib/command/version.js';
import type { Shape } from '../../lib/shape/shape.js';
import { EXIT_FAILED_CHANGE } from '../change/options.js';
import type { Message } from '../level.js';
import { type Reason, reasonOf } from './reason.js';
import { valueXml } from './xml.js';

/** Collects a command's result and messages for one JSON or XML document, in the same envelope as the tools use. */
export class AnswerBuilder {
  readonly messages: Message[] = [];
  /** The findings that the line's error stands for. Its messages have their text already. */
  errorFindings: readonly Message[] = [];
  /** The result as plain data; absent if the command has none, or only XML. */
  value: unknown;
  /** The result as XML. */
  elements: readonly Element[] = [];
  /** The line ran a command, as opposed to only entering a level. */
  ran = false;
  /** The line has changed the CIB or the staged edits. Undefined if its command cannot. */
  changed: boolean | undefined;
  /** The line has written a change that did not work. */
  isFailedChange = false;
  /** The exit status of the line's last tool, which explains a failure that has no other cause. */
  toolStatus: number | undefined;
  /** Why a change of this line may still be lost. */
  unstored: string | undefined;
  /** A write of this line has failed, but may be in effect. */
  isUncertain = false;
  /** The result is searched for secrets, like the rest of the document. The library's own results are data. */
  isResultText = false;
  private cause: Reason = 'failed';
  private readonly attachments: { name: string; value: object; shape: Shape }[] = [];

  /** @param request the command line */
  constructor(
    private readonly request: string,
    private readonly hide: TextMask,
  ) {}

  /** Adds a member that an option of crm, rather than the command, gives rise to. */
  attach(name: 'plan' | 'outcome', value: object, shape: Shape): void {
    this.attachments.push({ name, value, shape });
  }

  /** Records why the line fails. The first specific cause counts, since later errors tend to follow from it. */
  failWith(cause: Reason | CibError | undefined): void {
    if (cause && this.cause === 'failed') this.cause = typeof cause === 'object' ? reasonOf(cause) : cause;
  }

  private statusOf(code: number, ok: boolean): { message: string; reason?: Reason } {
    return { message: this.messageOf(code, ok), ...(!ok && { reason: this.cause }) };
  }

  /** A non-zero exit status is not always an error: a plan uses one to signal pending changes. */
  private messageOf(code: number, ok: boolean): string {
    if (this.unstored !== undefined && code === EXIT_FAILED_CHANGE) return 'The change may still be lost';
    if (this.isUncertain && code === EXIT_FAILED_CHANGE) return 'The change may be in effect';
    return this.isFailedChange ? 'The change did not work' : exitCode(ok ? 0 : code).description;
  }

  private errors(): string[] {
    return this.messages.filter(({ level }) => level === 'error').map(({ text }) => this.hide(text));
  }

  private remarks(): Message[] {
    return this.messages
      .filter(({ level }) => level !== 'error')
      .map((each) => ({ ...each, text: this.hide(each.text) }));
  }

  /** @param compact print a single line, as in JSON Lines */
  json(code: number, ok: boolean, compact: boolean): string {
    const errors = this.errors();
    const remarks = this.remarks();
    const result = this.value ?? (this.elements.length > 0 ? asData(this.elements) : undefined);
    const findings = [...this.messages.filter(({ code }) => code !== undefined), ...this.errorFindings];
    const document = {
      'api-version': API_VERSION,
      request: this.hide(this.request),
      changed: this.changed,
      ...(result === undefined ? {} : { result: this.isResultText ? maskedData(result, this.hide) : result }),
      ...Object.fromEntries(this.attachments.map(({ name, value }) => [name, maskedData(value, this.hide)])),
      ...(remarks.length === 0 ? {} : { messages: remarks.map(({ level, text }) => ({ level, text })) }),
      ...(findings.length === 0 ? {} : { findings: maskedData(findings, this.hide) }),
      status: { code, ...this.statusOf(code, ok), ...(errors.length === 0 ? {} : { errors }) },
    };
    return `${JSON.stringify(document, null, compact ? 0 : 2)}\n`;
  }

  xml(code: number, ok: boolean): string {
    const errors = this.errors();
    const remarks = this.remarks();
    const root = new Element('pacemaker-result', {
      'api-version': API_VERSION,
      request: toXmlText(this.hide(this.request)),
    });
    if (this.changed !== undefined) root.set('changed', String(this.changed));
    for (const element of this.elements)
      if (this.isResultText) root.append(maskedElement(element, this.hide));
      else root.append(element.parent ? element.clone() : element);
    for (const { name, value, shape } of this.attachments)
      root.append(valueXml(name, maskedData(value, this.hide), shape));
    if (remarks.length > 0) {
      const messages = remarks.map(({ level, text }) => new Element('message', { level }, [new Text(toXmlText(text))]));
      root.append(new Element('messages', {}, messages));
    }
    const status = root.append(new Element('status', { code: String(code), ...this.statusOf(code, ok) }));
    if (errors.length > 0) {
      const list = errors.map((text) => new Element('error', {}, [new Text(toXmlText(text))]));
      status.append(new Element('errors', {}, list));
    }
    return resultXml(root, 0);
  }
}
