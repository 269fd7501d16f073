// The worker of the flow lab.
import source from 'core:flow';
import initFlow, { FlowLab } from 'bindings/flow.js';
import { answering } from '../../engine/worker-replies.ts';
import { answerOfFlow, type Question } from './flow-answers.ts';

let lab: FlowLab | undefined;

answering<Question>(initFlow({ module_or_path: source() }), (question) => answerOfFlow(question, (lab ??= new FlowLab())));
