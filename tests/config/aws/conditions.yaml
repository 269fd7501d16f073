Parameters:
  Stage: { Type: String, Default: dev }
  Tier: { Type: String }
  Stored: { Type: "AWS::SSM::Parameter::Value<String>", Default: /queues/retention }
Mappings:
  Stages:
    dev: { Attempts: 1 }
    prod: { Attempts: 5 }
Conditions:
  IsProd: !Equals [!Ref Stage, prod]
  IsGold: !Equals [!Ref Tier, gold]
  IsBoth: !And [!Condition IsProd, !Condition IsGold]
Resources:
  Optional:
    Type: AWS::SQS::Queue
    Properties:
      RedrivePolicy: !If
        - IsBoth
        - { deadLetterTargetArn: !GetAtt Parked.Arn, maxReceiveCount: 5 }
        - !Ref AWS::NoValue
  Tiered:
    Type: AWS::SQS::Queue
    Properties:
      RedrivePolicy: !If
        - IsGold
        - { deadLetterTargetArn: !GetAtt Parked.Arn, maxReceiveCount: 5 }
        - !Ref AWS::NoValue
  Mapped:
    Type: AWS::SQS::Queue
    Properties:
      RedrivePolicy:
        deadLetterTargetArn: !Sub arn:aws:sqs:${AWS::Region}:${AWS::AccountId}:${AWS::StackName}-failed
        maxReceiveCount: !FindInMap [Stages, !Ref Stage, Attempts]
  Failed:
    Type: AWS::SQS::Queue
    Properties:
      QueueName: !Sub ${AWS::StackName}-failed
  Parked:
    Type: AWS::SQS::Queue
  ExportedDlq:
    Type: AWS::SQS::Queue
    Properties:
      MessageRetentionPeriod: !Ref Stored
