// A queue in CDK code, which is named but not read.
import * as sqs from 'aws-cdk-lib/aws-sqs';

new sqs.Queue(this, 'Orders');
