// What a learner needs to solve a task: the specification or API reference, a hint and a solution.
import { html, nothing, type TemplateResult } from 'lit';
import type { CodeLanguage } from '../../core/code-language.ts';
import { fold } from '../../ui/fold.ts';
import { solutionOf, type TaskName, tasks } from './tasks.ts';
import { withCode } from './texts.ts';
import type { CodeWords } from './words.en.ts';

const definitions = (entries: Readonly<Record<string, string>>): TemplateResult =>
  html`<dl class="reference">${Object.entries(entries).map(([term, meaning]) => html`<dt><code>${term}</code></dt><dd>${withCode(meaning)}</dd>`)}</dl>`;

const items = (sentences: readonly string[]): TemplateResult[] => sentences.map((sentence) => html`<li>${withCode(sentence)}</li>`);

const SIGNATURES = {
  javascript: { receive: 'receiveCycle(record, world)', redrive: 'redrive(record, world, request)', consume: 'consume(record, world)' },
  python: { receive: 'receive_cycle(self)', redrive: 'redrive(self, *, approved, remediation_fixed, body=None)', consume: 'consume(self)' },
};

const pythonSpec = ({ spec, python }: CodeWords) => ({
  ...spec,
  ...python.spec,
  receive: [...spec.receive, python.spec.quarantine],
  gates: { ...spec.gates, ...python.spec.gates },
});

function specification(words: CodeWords, language: CodeLanguage): TemplateResult {
  const spec = language === 'python' ? pythonSpec(words) : words.spec;
  const { receive, redrive, consume } = SIGNATURES[language];
  return html`<p class="note">${spec.terms}</p>
    <p>${withCode(spec.intro)} ${withCode(spec.example)}</p>
    <h3><code>${receive}</code></h3>
    <ol>${items(spec.receive)}</ol>
    <h3><code>${redrive}</code></h3>
    <p>${spec.redrive}</p>
    ${definitions(spec.gates)}
    <p>${withCode(spec.redriven)}</p>
    <h3><code>${consume}</code></h3>
    <ol>${items(spec.consume)}</ol>
    <h3>${spec.dataTitle}</h3>
    ${definitions(spec.data)}`;
}

function bodyFields(name: TaskName): string[] {
  if (tasks[name].effect === 'transfer') return ['transferId', 'from', 'to', 'amount'];
  return ['refundId', 'orderId', 'account', 'amount', ...(name === 'agent-tool' ? ['reason'] : [])];
}

const javascriptCalls = (name: TaskName, { api }: CodeWords) => ({
  'msg.body': `\`{ ${bodyFields(name).join(', ')} }\``,
  ...api.message,
  ...(tasks[name].effect === 'payment' ? api.payments : {}),
  ...api.calls,
});

function pythonCalls(name: TaskName, { api: { message, payments, calls }, python: { api } }: CodeWords) {
  const keys = bodyFields(name);
  const provider = {
    'api.payments.refund(body, key=None)': payments['payments.refund(body, { key })'],
    'api.payments.find(refund_id)': api.find,
  };
  return {
    'msg.body': api.body(keys.map((key) => `\`"${key}"\``).join(', ')),
    'msg.id, msg.attempt': message['msg.id, msg.attempt'],
    'api.broker.ack()': message['broker.ack()'],
    'api.broker.hold(reason)': message['broker.hold(reason)'],
    ...(tasks[name].effect === 'payment' ? provider : {}),
    'api.db.get(key)': api.get,
    'api.db.put(key, value)': calls['db.put(key, value)'],
    'api.db.insert(key, value)': api.insert,
    'api.db.add(key, amount)': calls['db.add(key, amount)'],
    'api.db.delete(key)': calls['db.delete(key)'],
    'with api.db.transaction() as tx:': api.transaction,
    'api.uuid(), api.now(), api.sleep(ms)': calls['uuid(), now(), sleep(ms)'],
  };
}

function apiReference(name: TaskName, words: CodeWords, language: CodeLanguage): TemplateResult {
  const { api, python } = words;
  const isPython = language === 'python';
  return html`${name === 'agent-tool' ? html`<h3>${api.agentTitle}</h3><ul>${items(api.agent)}</ul>` : nothing}
    <h3>${api.title}</h3>
    <p>${withCode(isPython ? python.api.intro : api.intro)}</p>
    ${definitions((isPython ? pythonCalls : javascriptCalls)(name, words))}
    <h3>${api.rulesTitle}</h3>
    <ul>${items(api.rules)}</ul>
    <p>${name === 'no-keys' ? api.mayHold : api.mustFinish}</p>`;
}

function sqlReference({ api, sql }: CodeWords, language: CodeLanguage): TemplateResult {
  const driver = {
    javascript: { 'msg.accountId, msg.amount': sql.credit, 'pool.connect()': sql.pool, 'client.query(), pool.query()': sql.result },
    python: { 'msg.account_id, msg.amount': sql.credit, 'conn.cursor()': sql.connection, 'cursor.execute(text, values)': sql.cursor },
  };
  return html`<h3>${api.title}</h3>
    <p>${withCode(sql.intro[language])}</p>
    ${definitions({ 'msg.id': sql.id, ...driver[language] })}
    <h3>${sql.statementsTitle}</h3>
    <p>${withCode(sql.tables)}</p>
    ${definitions(sql.statements)}
    <h3>${api.rulesTitle}</h3>
    <ul>${items(sql.rules)}</ul>`;
}

export function instructions(name: TaskName, words: CodeWords, language: CodeLanguage = 'javascript'): TemplateResult {
  if (name === 'inbox-sql') return sqlReference(words, language);
  return name === 'state-machine' ? specification(words, language) : apiReference(name, words, language);
}

export function hint(name: TaskName, words: CodeWords, language: CodeLanguage, use: (solution: string) => void): TemplateResult {
  const solution = solutionOf(name, language);
  const reworded: Partial<Record<TaskName, string>> = language === 'python' ? words.python.hints : {};
  return html`<p>${withCode(reworded[name] ?? words.tasks[name].hint)}</p>
    ${solution ? fold(words.solution, html`<button data-action="use-solution" @click=${() => use(solution)}>${words.useSolution}</button><pre><code>${solution}</code></pre>`) : nothing}`;
}
