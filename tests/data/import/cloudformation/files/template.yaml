Transform: AWS::Serverless-2016-10-31
Parameters:
  Stage: { Type: String, Default: dev, AllowedValues: [dev, prod] }
Globals:
  Function:
    Timeout: 40
    Environment:
      Variables:
        LOANS_TABLE: !Ref Loans
Resources:
  Lend:
    Type: AWS::Serverless::Function
    Properties:
      Environment:
        Variables:
          TOPIC: !Ref Lent
          DATABASE_URL: !Sub "mysql://desk:hunter2@${Catalogue.Outputs.Address}/books"
      Events:
        Post:
          Type: Api
          Properties: { Path: /loans, Method: post }
  Remind:
    Type: AWS::Serverless::Function
    Properties:
      Timeout: 90
      Events:
        Due:
          Type: SQS
          Properties:
            Queue: !GetAtt Reminders.Arn
            BatchSize: 5
  Lent:
    Type: AWS::SNS::Topic
    Properties:
      Subscription:
        - { Protocol: sqs, Endpoint: !GetAtt Reminders.Arn }
  Reminders:
    Type: AWS::SQS::Queue
  Loans:
    Type: AWS::DynamoDB::Table
    Properties:
      PointInTimeRecoverySpecification:
        PointInTimeRecoveryEnabled: true
  Catalogue:
    Type: AWS::CloudFormation::Stack
    Properties:
      TemplateURL: stacks/catalogue.json
      Parameters:
        Stage: !Ref Stage
