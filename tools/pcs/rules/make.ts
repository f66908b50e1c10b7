import { Element } from '../../../cib/xml/element.js';
import type { ConfigurationEditor } from '../../../lib/editing/workspace.js';
import { freeId, sanitizeId } from '../editing/nvset.js';
import { hasSchema } from '../validation/schema.js';
import type { Assignment, CompoundCondition, Condition } from './parse.js';

/**
 * Append a rule to an element.
 * @param id by default derived from the owner's id
 */
export function appendRule(editor: ConfigurationEditor, owner: Element, rule: CompoundCondition, id?: string): Element {
  const builder = new RuleBuilder(editor);
  const created = builder.appendCompound(owner, rule, id);
  // The caller sets the top-level score. Nested scores have no effect.
  created.unset('score');
  return created;
}

class RuleBuilder {
  constructor(private readonly editor: ConfigurationEditor) {}

  appendCompound(owner: Element, { kind, conditions }: CompoundCondition, id?: string): Element {
    const operator = kind === 'all' ? 'and' : 'or';
    const rule = owner.append(
      new Element('rule', { id: id ?? this.newChildId(owner, 'rule'), 'boolean-op': operator }),
    );
    // Older schemas require a score on every rule.
    if (!hasSchema(this.editor.cib, '3.9')) rule.set('score', '0');
    for (const condition of conditions) this.condition(rule, condition);
    return rule;
  }

  private condition(rule: Element, condition: Condition): void {
    switch (condition.kind) {
      case 'all':
      case 'any':
        this.appendCompound(rule, condition);
        return;
      case 'attribute': {
        const { name, operation, value, type } = condition;
        const schemaType = type === 'integer' && !hasSchema(this.editor.cib, '3.5') ? 'number' : type;
        this.appendExpression(rule, 'expression', 'expr', { attribute: name, operation, value, type: schemaType });
        return;
      }
      case 'date': {
        const { operation, date } = condition;
        const limit = operation === 'gt' ? { start: date } : { end: date };
        this.appendExpression(rule, 'date_expression', 'expr', { operation, ...limit });
        return;
      }
      case 'range': {
        const { start, end, duration } = condition;
        const range = this.appendExpression(rule, 'date_expression', 'expr', { operation: 'in_range', start, end });
        if (duration) this.dateFields(range, 'duration', 'duration', duration);
        return;
      }
      case 'date-spec': {
        const part = this.appendExpression(rule, 'date_expression', 'expr', { operation: 'date_spec' });
        this.dateFields(part, 'date_spec', 'datespec', condition.parts);
        return;
      }
      case 'operation': {
        const { name, interval } = condition;
        this.appendExpression(rule, 'op_expression', `op-${name}`, { name, interval });
        return;
      }
      case 'resource': {
        const { standard, provider, type } = condition;
        const label = ['rsc', ...[standard, provider, type].filter(Boolean)].join('-');
        this.appendExpression(rule, 'rsc_expression', label === 'rsc' ? 'rsc-' : label, {
          class: standard,
          provider,
          type,
        });
      }
    }
  }

  private appendExpression(
    owner: Element,
    name: string,
    label: string,
    attributes: Readonly<Record<string, string | undefined>>,
  ): Element {
    const part = owner.append(new Element(name, { id: this.newChildId(owner, label) }));
    for (const [key, value] of Object.entries(attributes)) if (value) part.set(key, value);
    return part;
  }

  private dateFields(owner: Element, name: string, label: string, parts: readonly Assignment[]): void {
    const id = this.newChildId(owner, label);
    const element = owner.append(new Element(name));
    for (const [key, value] of parts) element.set(key, value);
    element.set('id', id);
  }

  private newChildId(owner: Element, label: string): string {
    return freeId(this.editor, sanitizeId(`${owner.id ?? owner.name}-${label}`));
  }
}
