// A schedule in CDK code, which is named but not read.
import { Rule, Schedule } from 'aws-cdk-lib/aws-events';

new Rule(this, 'Report', { schedule: Schedule.expression('cron(0 2 * * * *)') });
